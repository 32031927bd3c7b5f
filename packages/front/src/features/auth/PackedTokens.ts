/** The packed form of a cached token. As objects, the tokens of a large server would be most of its heap. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { hash } from "node:crypto"
import type * as PackedValues from "../../cache/PackedValues.ts"
import type { Quirk } from "../phoneApps/Quirks.ts"
import type { Identity } from "./Identity.ts"

/** Its sets are JSON arrays. Cached identities have no server key. */
type PackedIdentity = Omit<Identity, "quirks" | "scopes"> & {
  readonly scopes: string
  readonly quirks?: string | undefined
}

interface Cached {
  readonly identity: Identity
}

export type Packed<E extends Cached> = Omit<E, "identity"> & { readonly identity: PackedIdentity }

/** Few apps have most tokens, so the tokens share this many sets. */
const setsMax = 256

const textOf = (words: ReadonlySet<string>): string => JSON.stringify([...words])

/** Two keys may have the same id, so a reader must compare the `tokenHash` of what it gets. */
export const packing = <E extends Cached>(unpackedShare: number): PackedValues.Packing<string, E, Packed<E>> => {
  const sets = new Map<string, ReadonlySet<string>>()
  const setOf = (text: string): ReadonlySet<string> => {
    const words = sets.get(text) ?? new Set(JSON.parse(text) as Array<string>)
    RecentKeys.put(sets, text, words, setsMax)
    return words
  }
  return {
    unpackedShare,
    idOf: (tokenHash) => hash("sha256", tokenHash, "buffer").readBigInt64LE(),
    keyOf: (_, read) => read().identity.tokenHash,
    toData: (entry) => {
      const { quirks, scopes } = entry.identity
      const texts = { scopes: textOf(scopes), ...quirks !== undefined && { quirks: textOf(quirks) } }
      return { ...entry, identity: { ...entry.identity, ...texts } as PackedIdentity }
    },
    fromData: (data) => {
      const { quirks, scopes } = data.identity
      const sets = { scopes: setOf(scopes), ...quirks !== undefined && { quirks: setOf(quirks) as ReadonlySet<Quirk> } }
      return { ...data, identity: { ...data.identity, ...sets } } as E
    }
  }
}
