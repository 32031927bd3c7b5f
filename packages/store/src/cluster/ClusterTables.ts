/** The tables of the cluster's processes, and of upgrades. */
import type { Tables } from "../catalog/Table.ts"

export const clusterTables: Tables = {
  outbox: {
    purpose: "Work that must follow a commit, such as fan-out.",
    bound: "queue",
    split: "converted",
    erasure: "temporary",
    technical: "id owner kind post_id payload progress attempts claimed_until created_at"
  },
  revoked_writes: {
    purpose: "The tickets of writes that their senders have given up, and that must not commit.",
    bound: "expiry",
    split: "both",
    technical: "ticket place"
  },
  cache_changes: {
    purpose: "The change log: the keys of cached data that has changed.",
    bound: "expiry",
    split: "both",
    erasure: "temporary",
    technical: "id xid kind key"
  },
  problems: {
    purpose: "The findings of the processes' checks.",
    bound: "expiry",
    split: "stays",
    technical: "check_name subject kind facts reporter since seen_at mail"
  },
  machine_leases: {
    purpose: "The machine number that each process holds for ids, and those that belong to accounts.",
    bound: "fixed",
    split: "converted",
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
  rookery_migrations: {
    purpose: "The migrations that have run.",
    bound: "fixed",
    technical: "migration_id created_at name"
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
  }
}
