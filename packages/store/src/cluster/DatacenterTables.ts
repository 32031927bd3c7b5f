/** The tables of the package `datacenters`. Every database has them, so erasure and backups must know them. */
import type { Tables } from "../catalog/Table.ts"

export const datacenterTables: Tables = {
  gossip_datacenters: {
    purpose: "The topology, and what each datacenter stores and answers.",
    bound: "fixed",
    split: "converted",
    technical: `number name own homes gets_all_counts answers_reads rows_from raised_at
      expired_to takes_accounts`
  },
  former_machines: {
    purpose: "Machine numbers that a datacenter has given up, with the time.",
    bound: "fixed",
    split: "both",
    technical: "datacenter first last until"
  },
  topology_readers: {
    purpose: "How many datacenters each process knows.",
    bound: "replaced",
    split: "converted",
    technical: "process datacenters seen_at"
  },
  split_sweep: {
    purpose: "The progress of the sweep after a split. It has a row only until the sweep has ended.",
    bound: "fixed",
    split: "converted",
    technical: "other last_version step position has_changed"
  },
  gossip_outbox: {
    purpose: "Changes to send to other datacenters.",
    bound: "queue",
    split: "converted",
    erasure: "temporary",
    technical: "id destination kind key payload created_at batch"
  },
  gossip_marks: {
    purpose: "Changed counters to send to other datacenters.",
    bound: "queue",
    split: "both",
    technical: "kind key"
  },
  gossip_refused: {
    purpose: "Messages of other datacenters that could not be applied.",
    bound: "replaced",
    split: "stays",
    erasure: { keptAs: "`gossip_refused`" },
    technical: "id origin reason data at"
  },
  backfills: {
    purpose: "New follows of remote authors and hashtags, whose recent posts must be fetched.",
    bound: "queue",
    split: "both",
    erasure: "temporary",
    technical: "id datacenter author tag followed_at below is_repeat"
  },
  expired_posts: {
    purpose: "Remote posts of the last six days whose rows have expired, so that none is delivered twice.",
    bound: "expiry",
    split: "both",
    technical: "highest ids"
  },
  late_posts: {
    purpose: "The lowest id of the remote posts that arrived late in each hour, for timeline snapshots.",
    bound: "calendar",
    split: "both",
    technical: "until lowest"
  },
  remote_follows: {
    purpose: "The versions of follows between datacenters.",
    bound: "forGood",
    split: { by: ["follower", "followee"], inSweep: true },
    erasure: "onlyIds",
    technical: "follower followee version active asked answer_version verdict bucket"
  },
  remote_blocks: {
    purpose: "The versions of blocks between datacenters.",
    bound: "forGood",
    split: { by: ["account", "target"], inSweep: true },
    erasure: "onlyIds",
    technical: "account target version active bucket"
  },
  remote_likes: {
    purpose: "The versions of likes between datacenters.",
    bound: "forGood",
    split: { by: ["account", "post_id"], inSweep: true },
    erasure: { keptAs: "counters and other people's likes" },
    keptUnder: { account: "ended likes" },
    technical: "account post_id version active bucket place counted emoji"
  },
  account_counts: {
    purpose: "The counters of accounts, as exchanged between datacenters.",
    bound: "perAccount",
    split: "both",
    erasure: "onlyIds",
    technical: "account version followers following statuses last_status_at"
  },
  post_counts_elsewhere: {
    purpose: "Each datacenter's share of a post's counters.",
    bound: "forGood",
    split: "converted",
    erasure: { keptAs: "counters and other people's likes" },
    keptUnder: { post_id: "counters" },
    technical: "post_id datacenter version likes reposts replies reactions"
  },
  accounts_gone: {
    purpose: "Tombstones of deleted accounts.",
    bound: "forGood",
    split: "both",
    erasure: "onlyIds",
    technical: "id version"
  },
  account_moves: {
    purpose: "Moves of accounts between datacenters.",
    bound: "forGood",
    split: "both",
    erasure: { keptAs: "a username" },
    technical: "former successor username finished received"
  },
  replicated_tables: {
    purpose: "The tables that are replicated row by row.",
    bound: "fixed",
    technical: "name key_columns position"
  },
  replicated_rows: {
    purpose: "The key and version of each replicated row, also after its deletion.",
    bound: "forGood",
    split: "both",
    erasure: { keptAs: "a username" },
    technical: "table_name key changed_at origin position"
  },
  replicated_cursors: {
    purpose: "How far each replicated table is copied from each datacenter.",
    bound: "fixed",
    split: "converted",
    technical: "datacenter table_name position complete_to"
  },
  access_changes: {
    purpose:
      "Recent blocks, removed followers, admissions to groups and locked accounts that concern another datacenter.",
    bound: "expiry",
    erasure: "onlyIds",
    technical: "id kind account target version verdict created_at"
  },
  unapplied_access_changes: {
    purpose: "Rows of access_changes that have arrived, and are not in force here yet.",
    bound: "queue",
    split: "converted",
    technical: "id"
  },
  gossip_waiting: {
    purpose: "Changes and notifications from another datacenter that wait for its restrictions.",
    bound: "queue",
    split: "stays",
    erasure: "temporary",
    technical: "id origin positions message digest confirmed notifications attempts retry_at created_at"
  },
  waiting_markings: {
    purpose: "Markings of important posts whose notifications wait for the post.",
    bound: "queue",
    split: "both",
    technical: "marking"
  },
  username_claims: {
    purpose: "Reservations of usernames.",
    bound: "perAccount",
    split: "stays",
    erasure: { keptAs: "a username" },
    technical: "key home account state expires_at"
  },
  username_attempts: {
    purpose: "New accounts whose username reservation is not settled yet.",
    bound: "expiry",
    split: { by: ["account"] },
    erasure: "temporary",
    technical: "account started_at"
  },
  address_claims: {
    purpose: "Reservations of email addresses, by 32 bits of the address's hash.",
    bound: "perAccount",
    split: "stays",
    technical: "key cell locked_by locked_until"
  },
  deputies: {
    purpose: "The quorum peers, which copy this cell's reservations.",
    bound: "fixed",
    split: "stays",
    technical: "cell since"
  },
  deputy_copies: {
    purpose: "How far this cell has copied the reservations of other cells.",
    bound: "fixed",
    split: "stays",
    technical: "cell epoch restored_at part after last_app"
  }
}
