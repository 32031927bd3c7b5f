/**
 * A pool is a folder beside the backups, with each media file of one server once:
 *
 *     CELL.SERVER.KEYS.pool/XX/NAME[.age]
 *
 * `KEYS` is a hash of the public keys, or `plain`. `NAME` is a hash, and `XX` its start.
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
 * The name of a file that this backup adds. It tells nothing about the file. No other backup chooses it, so a name never
 * stands for two contents, even if two copies of a server write into one pool.
 */
export const nameOf = (key: string, backup: Name): string => hash("sha256", `${backup.name} ${key}`).slice(0, 32)

export const isName = (text: string): boolean => /^[0-9a-f]{32}$/.test(text)

/** Relative to the place. */
export const pathOf = (pool: string, name: string): string =>
  `${pool}/${name.slice(0, 2)}/${name}${isEncrypted(pool) ? ".age" : ""}`

/** Undefined for a path that is not one of ours. */
export const nameIn = (pool: string, path: string): string | undefined => {
  const name = path.slice(`${pool}/XX/`.length).split(".", 1)[0]!
  return isName(name) && pathOf(pool, name) === path ? name : undefined
}
