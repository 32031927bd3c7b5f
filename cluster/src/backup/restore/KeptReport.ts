/** Tells the operator which changes from after the backup a restore has kept. */
import type { Counts, Kept } from "@rookery/store/backup/later/LaterChanges"
import { count } from "../../admin/Figures.ts"

/** In the order of the report. */
const titles: Readonly<Record<keyof Counts, string>> = {
  accounts: "deleted accounts and groups",
  posts: "deleted posts",
  pictures: "removed profile pictures",
  scheduledPosts: "cancelled or published scheduled posts",
  logins: "ended logins",
  keys: "revoked keys",
  invitations: "revoked invitations",
  webhooks: "removed, stopped or changed webhooks",
  usernames: "changed usernames",
  passwords: "changed passwords",
  addresses: "changed addresses",
  loginMethods: "accounts with changed second factors or single sign-on",
  blocks: "blocks",
  mutes: "mutes",
  follows: "removed followers and other ended follows",
  locks: "locked accounts and groups",
  bans: "bans from groups",
  memberships: "removals and departures from groups",
  sanctions: "sanctions",
  signUpBlocks: "blocked networks, mail domains and addresses",
  roles: "lost roles"
}

const notNewer = "the replaced database was not newer than the backup, so passwords, keys and roles are the backup's"

export const linesOf = (kept: Kept | undefined): ReadonlyArray<string> => {
  if (kept === undefined) return []
  const kinds = (Object.keys(titles) as Array<keyof Counts>).filter((kind) => kept.counts[kind] > 0)
  return [
    ...kept.isNewer ? [] : [notNewer],
    ...kinds.length === 0 ? ["there was no later change to keep"] : [
      "kept from after the backup:",
      ...kinds.map((kind) => `  ${titles[kind]}: ${count(kept.counts[kind])}`),
      "If a mistake or an intruder made these changes, restore the same backup again with --exact"
    ]
  ]
}
