/** The tables of the cluster, backups, upgrades and other datacenters. */
import type { Table } from "./Table.ts"

export const tables: Readonly<Record<string, Table>> = {
  outbox: {
    purpose: "Work that must follow a commit, such as fan-out.",
    bound: "queue",
    erasure: "temporary",
    technical: "id owner kind post_id payload progress attempts claimed_until created_at"
  },
  revoked_writes: {
    purpose: "The tickets of writes that their senders have given up, and that must not commit.",
    bound: "expiry",
    technical: "ticket place"
  },
  cache_changes: {
    purpose: "The change log: the keys of cached data that has changed.",
    bound: "expiry",
    erasure: "temporary",
    technical: "id xid kind key"
  },
  problems: {
    purpose: "The findings of the processes' checks.",
    bound: "expiry",
    technical: "check_name subject kind facts reporter since seen_at mail"
  },
  machine_leases: {
    purpose: "The machine number that each process holds for ids.",
    bound: "fixed",
    technical: "machine holder expires_at high_water start_above marked_holder"
  },
  lease_levels: { purpose: "The feature level of each process.", bound: "fixed", technical: "machine holder level" },
  datacenter_levels: {
    purpose: "The feature level of each other datacenter.",
    bound: "fixed",
    technical: "number level"
  },
  cluster_settings: {
    purpose: "Values that all processes must agree on, such as the number of shards.",
    bound: "fixed",
    technical: "name value"
  },
  clock_state: {
    purpose: "Jumps of the clock, and the lead of ids.",
    bound: "fixed",
    technical: "single seen_at lead jumped_from jumped_to set_back_from set_back_to is_repaired"
  },
  sweep_positions: {
    purpose: "The page at which a sweep continues in a large table.",
    bound: "fixed",
    technical: "name page"
  },
  imports: {
    purpose: "The progress of imports.",
    bound: "forGood",
    technical: "file_hash next_line finished updated_at"
  },
  rookery_migrations: {
    purpose: "The migrations that have run.",
    bound: "fixed",
    technical: "migration_id created_at name"
  },
  last_backup: {
    purpose: "The time of the last complete backup.",
    bound: "fixed",
    technical: "single written_at name"
  },
  backup_schedule: {
    purpose: "The last scheduled backup, and the last failure.",
    bound: "fixed",
    technical: "single began_at setup failure failed_at machine local_at"
  },
  scheduled_backups: {
    purpose: "The scheduled backups that this server has begun.",
    bound: "replaced",
    technical: "name is_stored is_extra"
  },
  backup_media: {
    purpose: "The checksum of each media file, and its copy in the pool.",
    bound: "content",
    erasure: { keptAs: "the checksum of a deleted file" },
    technical: "key size sha256 pool copy_name copy_size copy_sha256 verified_in"
  },
  backup_damage: {
    purpose: "Damaged media files, and the backups that are held for them.",
    bound: "content",
    erasure: { keptAs: "the checksum of a deleted file" },
    technical: "key held_backup held_since"
  },
  table_fills: {
    purpose: "The progress of filling new tables after an upgrade.",
    bound: "fixed",
    technical: "name first_id done_to last_id"
  },
  private_recount: {
    purpose: "The progress of taking private posts out of counters after an upgrade.",
    bound: "fixed",
    technical: "done_to end_id"
  },
  search_letters: {
    purpose: "The progress of converting accents in the search index after an upgrade.",
    bound: "fixed",
    technical: "done_to"
  },
  search_reindex: {
    purpose: "Ranges of ids that must be indexed again after an upgrade.",
    bound: "queue",
    technical: "subject above below"
  },
  search_unseparated: {
    purpose: "The progress of indexing words between invisible characters after an upgrade.",
    bound: "fixed",
    technical: "below single"
  },
  search_variants: {
    purpose: "The progress of merging variants of letters in hashtags and the search index after an upgrade.",
    bound: "fixed",
    technical: "step below"
  },
  search_unstemmed: {
    purpose: "The range of posts whose index entries still lack word stems.",
    bound: "fixed",
    technical: "above below single"
  },
  split_tags: {
    purpose: "Hashtags that an upgrade has split by spelling, and whose follows must be copied.",
    bound: "forGood",
    erasure: "temporary",
    technical: "tag former done_to"
  },
  gossip_datacenters: {
    purpose: "The topology, and what each datacenter stores and answers.",
    bound: "fixed",
    technical: `number name own homes reads_references gets_all_counts answers_reads rows_from raised_at
      expired_to takes_accounts`
  },
  former_machines: {
    purpose: "Machine numbers that a datacenter has given up, with the time.",
    bound: "fixed",
    technical: "datacenter first last until"
  },
  topology_readers: {
    purpose: "How many datacenters each process knows.",
    bound: "replaced",
    technical: "process datacenters seen_at"
  },
  gossip_outbox: {
    purpose: "Changes to send to other datacenters.",
    bound: "queue",
    erasure: "temporary",
    technical: "id destination kind key payload created_at batch"
  },
  gossip_marks: { purpose: "Changed counters to send to other datacenters.", bound: "queue", technical: "kind key" },
  gossip_refused: {
    purpose: "Messages of other datacenters that could not be applied.",
    bound: "replaced",
    erasure: { keptAs: "`gossip_refused`" },
    technical: "id origin reason data at"
  },
  backfills: {
    purpose: "New follows of remote authors and hashtags, whose recent posts must be fetched.",
    bound: "queue",
    erasure: "temporary",
    technical: "id datacenter author tag followed_at below is_repeat"
  },
  expired_posts: {
    purpose: "Remote posts of the last six days whose rows have expired, so that none is delivered twice.",
    bound: "expiry",
    technical: "highest ids"
  },
  late_posts: {
    purpose: "The lowest id of the remote posts that arrived late in each hour, for timeline snapshots.",
    bound: "calendar",
    technical: "until lowest"
  },
  remote_follows: {
    purpose: "The versions of follows between datacenters.",
    bound: "forGood",
    erasure: "onlyIds",
    technical: "follower followee version active asked answer_version verdict bucket"
  },
  remote_blocks: {
    purpose: "The versions of blocks between datacenters.",
    bound: "forGood",
    erasure: "onlyIds",
    technical: "account target version active bucket"
  },
  remote_likes: {
    purpose: "The versions of likes between datacenters.",
    bound: "forGood",
    erasure: { keptAs: "counters and other people's likes" },
    technical: "account post_id version active bucket place counted emoji"
  },
  account_counts: {
    purpose: "The counters of accounts, as exchanged between datacenters.",
    bound: "perAccount",
    erasure: "onlyIds",
    technical: "account version followers following statuses last_status_at"
  },
  post_counts_elsewhere: {
    purpose: "Each datacenter's share of a post's counters.",
    bound: "forGood",
    erasure: { keptAs: "counters and other people's likes" },
    technical: "post_id datacenter version likes reposts replies reactions"
  },
  accounts_gone: {
    purpose: "Tombstones of deleted accounts.",
    bound: "forGood",
    erasure: "onlyIds",
    technical: "id version"
  },
  account_moves: {
    purpose: "Moves of accounts between datacenters.",
    bound: "forGood",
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
    erasure: { keptAs: "a username" },
    technical: "table_name key changed_at origin position"
  },
  replicated_cursors: {
    purpose: "How far each replicated table is copied from each datacenter.",
    bound: "fixed",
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
    technical: "id"
  },
  gossip_waiting: {
    purpose: "Changes and notifications from another datacenter that wait for its restrictions.",
    bound: "queue",
    erasure: "temporary",
    technical: "id origin positions message digest confirmed notifications attempts retry_at created_at"
  },
  waiting_markings: {
    purpose: "Markings of important posts whose notifications wait for the post.",
    bound: "queue",
    technical: "marking"
  },
  username_claims: {
    purpose: "Reservations of usernames.",
    bound: "perAccount",
    erasure: { keptAs: "a username" },
    technical: "key home account state expires_at"
  },
  username_attempts: {
    purpose: "New accounts whose username reservation is not settled yet.",
    bound: "expiry",
    erasure: "temporary",
    technical: "account started_at"
  },
  address_claims: {
    purpose: "Reservations of email addresses, by 32 bits of the address's hash.",
    bound: "perAccount",
    technical: "key cell locked_by locked_until"
  },
  deputies: {
    purpose: "The quorum peers, which copy this cell's reservations.",
    bound: "fixed",
    technical: "cell since"
  },
  deputy_copies: {
    purpose: "How far this cell has copied the reservations of other cells.",
    bound: "fixed",
    technical: "cell epoch restored_at part after last_app"
  }
}
