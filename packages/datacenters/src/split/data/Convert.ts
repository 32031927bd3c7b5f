/**
 * Turns one of two equal databases into a half of a split cell, while no server runs on it. It does only what the first
 * request depends on, and what is small. Follows, likes and posts are left to Sweep.ts and Settle.ts.
 */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as Catalog from "@rookery/store/catalog/Catalog"
import * as MemberSecret from "@rookery/store/cluster/MemberSecret"
import * as Moments from "@rookery/store/db/Moments"
import { int2s, texts } from "@rookery/store/db/Statement"
import { sharedHolder } from "@rookery/store/ids/MachineRanges"
import { taskKinds } from "@rookery/store/outbox/OutboxTask"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Datacenters } from "../../Datacenters.ts"
import { kinds, verdicts } from "../../messages/ReplicatedChange.ts"
import { argumentsOf } from "../../postgres/MachineNumbers.ts"
import * as OptionTables from "../../restrictions/OptionTables.ts"
import * as Rules from "./Rules.ts"
import { firstStep, withoutTimeLimit, withoutTriggers } from "./SweepState.ts"

export interface Half {
  /** The topology after the split, as this half sees it. */
  readonly datacenters: Datacenters
  /** The number of the other half. */
  readonly other: number
  readonly isNew: boolean
}

const runAll = (sql: SqlClient.SqlClient, statements: ReadonlyArray<string>) =>
  Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })

/** Both halves become sparse, since neither has the other's future posts. */
const saveTopology = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { datacenters, isNew, other }: Half) {
  const { names, own } = datacenters
  yield* sql`
    UPDATE gossip_datacenters SET number = ${own}, name = ${names[own]!} WHERE own AND ${isNew}::boolean`
  yield* sql`SELECT gossip_enable(${texts(names)}, ${argumentsOf(sql, datacenters)})`
  yield* sql`
    UPDATE gossip_datacenters SET rows_from = coalesce(rows_from, 0), raised_at = coalesce(raised_at, now()),
      takes_accounts = CASE WHEN ${isNew}::boolean THEN takes_accounts IS NOT FALSE ELSE takes_accounts END WHERE own`
  yield* sql`UPDATE gossip_datacenters SET gets_all_counts = false WHERE number IN (${own}, ${other})`
})

/** The new half leases other numbers for its processes. The high water of its account machines keeps new ids above all that the cell has made. */
const saveLeases = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { datacenters, isNew }: Half) {
  const isOwn = sql`(${int2s([...datacenters.machineOwners])})[machine + 1] = ${datacenters.own}::smallint`
  if (isNew) {
    yield* sql`
      UPDATE machine_leases SET high_water = (SELECT max(high_water) FROM machine_leases)
      WHERE machine IN (SELECT account_machines())`
    yield* sql`DELETE FROM machine_leases WHERE NOT (machine IN (SELECT account_machines()) AND ${isOwn})`
  } else {
    yield* sql`DELETE FROM machine_leases WHERE machine IN (SELECT account_machines()) AND NOT ${isOwn}`
    yield* sql`UPDATE machine_leases SET holder = NULL, expires_at = 0 WHERE holder <> ${sharedHolder}`
  }
  yield* sql`DELETE FROM topology_readers`
  // Each half makes its own, so that its runners accept neither the other half nor a front from before the split.
  yield* sql`DELETE FROM cluster_settings WHERE name = ${MemberSecret.setting}`
  const ofRunners = yield* sql<{ name: string }>`
    SELECT name FROM unnest(ARRAY['cluster_locks', 'cluster_runners']) name WHERE to_regclass(name) IS NOT NULL`
  yield* runAll(sql, ofRunners.map(({ name }) => `DELETE FROM ${name}`))
})

/** Each half has the other's replicated rows up to the last position. Both will exchange the rows that have none yet. */
const linkHalves = ({ other }: Half): ReadonlyArray<string> => [
  `INSERT INTO replicated_cursors SELECT ${other}, name, position, position FROM replicated_tables`,
  `INSERT INTO datacenter_levels VALUES (${other}, ${FeatureLevels.current})`,
  `INSERT INTO cluster_settings VALUES ('${OptionTables.copiedSetting}', 'true') ON CONFLICT DO NOTHING`,
  // The records that both halves derive have the version 1, so every change needs a higher one.
  "SELECT nextval('gossip_versions')",
  `INSERT INTO split_sweep (other, last_version, step) VALUES (${other}, nextval('gossip_versions'), '${firstStep}')`
]

/** The accounts of an app are now in both halves. Both write the same rows, which the other datacenters copy. */
const spreadApps = ({ datacenters: { own }, isNew, other }: Half): ReadonlyArray<string> => {
  const [old, added] = isNew ? [other, own] : [own, other]
  return [
    `INSERT INTO app_placements SELECT id, false FROM apps WHERE datacenter = ${old} ON CONFLICT DO NOTHING`,
    `INSERT INTO app_datacenters SELECT app, ${added} FROM app_datacenters WHERE datacenter = ${old} ON CONFLICT DO NOTHING`
  ]
}

const byCatalog = (rules: ReadonlyArray<Rules.Rule>, { isNew, other }: Half): ReadonlyArray<string> =>
  rules.flatMap(({ split, table }) => {
    if (split === "stays") return isNew ? [`TRUNCATE ${table}`] : []
    if (typeof split !== "object" || split.inSweep === true) return []
    return [`DELETE FROM ${table} WHERE ${Rules.leaves(split.by, other)}`]
  })

/** What ApplyAccounts.ts stores of a remote account. Any other column is private, also one that a later release adds. */
const sharedColumns = Catalog.wordsOf(`id no shard username username_key name_words display_name note fields locked bot
  discoverable disabled_at remote gone gossip_version avatar header indexable hide_collections show_media show_media_replies
  show_featured avatar_description header_description custom`)

const privateColumns = ({ personal, technical }: Catalog.Entry): ReadonlyArray<string> =>
  [...personal.map(({ column }) => column), ...technical].filter((column) => !sharedColumns.includes(column))

const accounts = ({ other }: Half): string => `
  UPDATE accounts SET remote = true, ${
    privateColumns(Catalog.tables.accounts!).map((one) => `${one} = DEFAULT`).join(", ")
  }
  WHERE home_of(id) = ${other}`

/** Lists sort remote accounts by a copy of their owner's total. AccountRanks.ts would need days to reach a million accounts. */
const ranks = ({ other }: Half): string => `
  UPDATE authors SET followers_elsewhere = followers + followers_elsewhere WHERE followers > 0 AND home_of(account) = ${other}`

const followRequests = ({ other }: Half): ReadonlyArray<string> => [
  "DELETE FROM follow_requests WHERE is_remote(account) AND is_remote(target)",
  `UPDATE follow_requests SET reblogs = true, notify = false, languages = NULL WHERE home_of(account) = ${other}`,
  `INSERT INTO remote_follows (follower, followee, version, active, asked, answer_version, verdict)
    SELECT account, target, 1, true, true, 1, ${verdicts.pending} FROM follow_requests
    WHERE ${other} IN (home_of(account), home_of(target))`
]

/** Each half delivers posts to its own people, and chooses push or pull for every author. */
const forBothHalves = [taskKinds.Fanout, taskKinds.Removed, taskKinds.Edited, taskKinds.Transition]

const queues = ({ isNew }: Half): ReadonlyArray<string> => [
  `DELETE FROM outbox WHERE is_remote(owner) AND kind NOT IN (${forBothHalves.join()})`,
  // A change goes with the owner of its key. Reports of counters stay in the old half, since they carry its share.
  `DELETE FROM gossip_outbox WHERE CASE kind WHEN ${kinds.Counts} THEN ${isNew} ELSE is_remote(key) END`,
  "DELETE FROM unapplied_access_changes u USING access_changes c WHERE c.id = u.id AND is_remote(c.target)"
]

/** One transaction. Does nothing if the database is that half already. */
export const convertHalf = Effect.fnUntraced(function*(half: Half) {
  const sql = yield* SqlClient.SqlClient
  yield* sql.withTransaction(Effect.gen(function*() {
    yield* withoutTimeLimit(sql)
    yield* sql`LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE`
    const known = yield* sql`
      SELECT FROM gossip_datacenters WHERE number IN (${half.datacenters.own}, ${half.other})`
    if (known.length === 2) return
    yield* saveLeases(sql, half)
    yield* saveTopology(sql, half)
    yield* runAll(sql, linkHalves(half))
    const rules = yield* Rules.read(sql)
    // Some rules look at the addresses of accounts.
    yield* withoutTriggers(
      sql,
      runAll(sql, [...byCatalog(rules, half), accounts(half), ranks(half), ...followRequests(half), ...queues(half)])
    )
    yield* runAll(sql, spreadApps(half))
    yield* Moments.record(sql, "timelinesRebuiltAt")
  }))
})
