/** The one-process program on the hot data set, until the scope closes. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import * as HotClient from "@rookery/testkit/hot/HotClient"
import * as HotData from "@rookery/testkit/hot/HotData"
import { bystanders, type Person, usualSizes } from "@rookery/testkit/hot/Names"
import { Effect, Redacted } from "effect"
import { join } from "node:path"
import { connect } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import { insertTokens } from "../cluster/LoadGraph.ts"
import * as Metrics from "../cluster/Metrics.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Server from "../million/Server.ts"
import * as Statements from "../million/Statements.ts"

export interface Plan {
  readonly followers: number
  readonly statistics: HotData.Statistics
  readonly hasPages?: boolean
}

const whileLoading = { autovacuum: "off", full_page_writes: "off", max_wal_size: "4GB", shared_buffers: "512MB" }

/** Autovacuum would replace the statistics. It still vacuums. */
const keepStatistics = `
  SELECT format('ALTER TABLE %s SET (autovacuum_analyze_threshold = 2000000000)', oid::regclass) AS text
  FROM pg_class WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace`

export const load = Effect.fnUntraced(function*(folder: string, { followers, statistics }: Plan) {
  const { url } = yield* EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: whileLoading })
  yield* Effect.provide(migrate, Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery bench" }))
  const names = yield* HotData.load(url, usualSizes(followers), statistics, "autovacuum")
  const sql = yield* connect(url)
  // `Server.start` waits for the home timeline of this token.
  yield* insertTokens(sql, BigInt64Array.of(BigInt(names.cast.friend.id)), tokenOf)
  if (statistics !== "fresh") {
    for (const { text } of yield* sql.unsafe<{ text: string }>(keepStatistics)) yield* sql.unsafe(text)
  }
  yield* sql.unsafe("CHECKPOINT")
  return names
}, Effect.scoped)

export const start = Effect.fnUntraced(function*(plan: Plan, options: BenchOptions) {
  yield* say(`loading ${plan.followers} followers, with ${plan.statistics} statistics`)
  const folder = yield* temporaryFolder
  const names = yield* load(folder, plan)
  const settings = { WEB_APP: String(plan.hasPages === true), TRENDS_MILLIS: "600000", REQUEST_WAIT_MILLIS_MAX: "0" }
  const server = yield* Server.start(folder, undefined, options, settings, true)
  const sql = yield* connect(server.postgresUrl)
  // Bystanders never leave the outbox empty, so only the rows of others count. That of one like has no owner.
  const unfinished = sql`
    SELECT FROM outbox WHERE owner NOT BETWEEN ${BigInt(names.bystanderIds.at(0))} AND ${
      BigInt(names.bystanderIds.at(bystanders))
    }
      AND (owner <> 0 OR jsonb_array_length(payload -> 'items') IS DISTINCT FROM 1)
    UNION ALL SELECT FROM notification_fanouts UNION ALL SELECT FROM account_removals LIMIT 1`
  const isSettled = Effect.map(unfinished, (rows) => rows.length === 0)
  return {
    names,
    sql,
    cpu: server.cpu,
    profiled: server.profiled,
    count: yield* Statements.counter(server.statisticsUrl),
    settled: Metrics.until("the end of background work", 900, 250, isSettled),
    send: <A = unknown>(by: Person | undefined, request: string, body?: object) =>
      Effect.tryPromise(async () =>
        (await HotClient.send(`http://127.0.0.1:${server.port}`, by, request, body)).body as A
      )
  }
})

export type Site = Effect.Success<ReturnType<typeof start>>
