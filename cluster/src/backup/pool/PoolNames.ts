/**
 * A pool is a folder beside the backups, with a single copy of each media file of a server:
 *
 *     CELL.SERVER.KEYS.pool/XX/NAME[.age]
 *
 * `KEYS` is a hash of the public keys, or `plain`. `NAME` is a hash, and `XX` the first two digits of `NAME`.
 */
import { hash } from "node:crypto"
import type { Name } from "../scheduled/Names.ts"

export const poolOf = ({ cell, server }: Name, publicKeys: ReadonlyArray<string>): string => {
  const keys = publicKeys.length === 0 ? "plain" : hash("sha256", publicKeys.toSorted().join()).slice(0, 16)
  return `${cell}.${server}.${keys}.pool`
}

export const isPool = (text: string): boolean => /^[\w-]{1,100}\.[0-9a-f]{8}\.(?:plain|[0-9a-f]{16})\.pool$/.test(text)

export const isEncrypted = (pool: string): boolean => !pool.endsWith(".plain.pool")

/**
 * The name of a file that `backup` adds to the pool. The hash hides the media key, and includes the backup's name, so
 * that two clones of a server never write different content under the same name.
 */
export const nameOf = (key: string, backup: Name): string => hash("sha256", `${backup.name} ${key}`).slice(0, 32)

export const isName = (text: string): boolean => /^[0-9a-f]{32}$/.test(text)

/** Relative to the destination. */
export const pathOf = (pool: string, name: string): string =>
  `${pool}/${name.slice(0, 2)}/${name}${isEncrypted(pool) ? ".age" : ""}`

/** The inverse of {@link pathOf}. Undefined for a file that Rookery has not written. */
export const nameIn = (pool: string, path: string): string | undefined => {
  const name = path.slice(`${pool}/XX/`.length).split(".", 1)[0]!
  return isName(name) && pathOf(pool, name) === path ? name : undefined
}
