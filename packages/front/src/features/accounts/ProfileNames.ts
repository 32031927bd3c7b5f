/**
 * A name in a profile is a link only while its account exists. The change log has no usernames, but one of 4,096
 * buckets for each, which `cached_username_changed` computes in the same way.
 */
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { hash } from "node:crypto"

/** Returns the buckets of all that may be usernames in a profile. Undefined for most profiles, which have none. */
export const bucketsOf = ({ fields, note }: AccountRow): ReadonlyArray<string> | undefined =>
  [note, ...fields.flatMap(({ name, value }) => [name, value])].join(" ").match(/[@\uff20]\w+/g)
    ?.map((mention) => hash("sha256", mention.slice(1).toLowerCase()).slice(0, 3))
