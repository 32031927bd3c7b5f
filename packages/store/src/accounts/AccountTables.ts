/** The tables of accounts and usernames. */
import type { Tables } from "../catalog/Table.ts"
import { hasRow } from "../db/Lookups.ts"

export const accountTables: Tables = {
  accounts: {
    purpose: "The profile and credentials of a person or group, or the copy of a remote profile.",
    bound: "perAccount",
    split: "converted",
    erasure: { deletedBy: "id" },
    personal: [
      { columns: "username email", move: "otherStep", download: "profile.json" },
      {
        columns: `display_name note locked bot discoverable fields default_privacy:privacy
          default_sensitive:sensitive default_language:language default_quote_policy:quote_policy
          replies_as_comments avatar header indexable hide_collections show_media show_media_replies show_featured avatar_description
          header_description attribution_domains custom`,
        move: "copied",
        download: "profile.json"
      },
      { columns: "proven_email:email", move: "copied", download: "profile.json" },
      { columns: "password_hash", move: "copied", download: "secret" },
      { columns: "admin:role role", move: "staysAsRole", download: "profile.json" }
    ],
    returns: {
      accounts: "id",
      set: { no: "nextval(pg_get_serial_sequence('accounts', 'no'))", admin: "false", role: "NULL" }
    },
    technical: "id no shard username_key disabled_at name_words remote gone gossip_version"
  },
  authors: {
    purpose: "The state of an account's Author actor: the fan-out mode and the counters.",
    bound: "perAccount",
    split: "converted",
    erasure: { deletedBy: "account" },
    returns: { accounts: "account", set: { no: "(SELECT no FROM accounts WHERE id = r.account)", heading: "r.mode" } },
    technical: `account no version disabled mode heading override epoch edge_sequence followers statuses
      last_status_at followers_elsewhere following_elsewhere`
  },
  readers: {
    purpose: "The state of a person's UserTimeline actor: the version and the number of follows.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    returns: { accounts: "account" },
    technical: "account follow_version following private_groups"
  },
  account_removals: {
    purpose: "Deletions of accounts that are in progress.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account tried_at"
  },
  former_usernames: {
    purpose: "The names that accounts had before a rename, which stay taken.",
    bound: "perAccount",
    order: "id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "username redirects", move: "otherStep", download: "former_usernames.json" }],
    file: { name: "former_usernames.json", about: "your earlier usernames, and whether they lead to you" },
    returns: {
      accounts: "account",
      where: `NOT ${hasRow("accounts", "username_key = r.username_key")}
        AND NOT ${hasRow("former_usernames", "username_key = r.username_key")}
        AND NOT ${hasRow("retired_usernames", "key = r.username_key AND account <> r.account")}`
    },
    technical: "id account username_key"
  },
  retired_usernames: {
    purpose: "The names of deleted accounts, which stay taken.",
    bound: "forGood",
    split: "both",
    erasure: { keptAs: "a username" },
    keptUnder: { account: "the name stays taken" },
    technical: "key username account retired_at"
  }
}
