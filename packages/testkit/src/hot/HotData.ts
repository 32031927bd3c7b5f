/**
 * A data set in which a few objects have most rows: a star, a viral post, two groups, a hashtag and a conversation.
 * Bystanders have an ordinary day beside them. `Story.ts` says who did what.
 */
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { hashPassword } from "@rookery/front/features/logIn/passwords/Passwords"
import * as Client from "@rookery/store/db/Client"
import { int2s, int8s, texts } from "@rookery/store/db/Statement"
import * as SearchRows from "@rookery/store/search/SearchRows"
import { Array as Arrays, Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { hash } from "node:crypto"
import { shardOf } from "../databases/AccountShard.ts"
import * as Autovacuum from "../databases/Autovacuum.ts"
import * as Counters from "./Counters.ts"
import * as Names from "./Names.ts"
import * as Story from "./Story.ts"

/**
 * What the planner knows. `fresh` statistics have seen all rows, `stale` ones only the ordinary day, and `skewed` ones
 * only the hot objects.
 */
export const statistics = ["fresh", "stale", "skewed"] as const
export type Statistics = typeof statistics[number]

/** What made the statistics. A restore also analyzes the tables that autovacuum leaves out. */
export type Source = "autovacuum" | "restore"

const scopes = "read write follow push admin:read admin:write"

const insertPeople = (sql: SqlClient.SqlClient, people: ReadonlyArray<Names.Person>) =>
  Effect.forEach(Arrays.chunksOf(people, 10_000), (part) => {
    const ids = part.map(({ id }) => BigInt(id))
    return sql`
      WITH input AS MATERIALIZED (
        SELECT * FROM unnest(${int8s(ids)}, ${int2s(ids.map(shardOf))}, ${texts(part.map(({ username }) => username))},
          ${texts(part.map(({ token }) => hash("sha256", token, "hex")))}) AS i (id, shard, name, token)
      ), made AS (INSERT INTO accounts (id, shard, username, username_key) SELECT id, shard, name, name FROM input)
      INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
      SELECT token, a.id, input.id, a.scopes, now() FROM input, oauth_apps a WHERE a.client_id = 'hot'`
  })

const indexForSearch = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const missing = yield* sql<{ id: bigint }>`
    SELECT id FROM posts WHERE repost_of IS NULL EXCEPT SELECT post_id FROM post_search ORDER BY 1`
  for (const part of Arrays.chunksOf(missing, 2_000)) {
    yield* SearchRows.replace(sql, yield* SearchRows.rowsOf(sql, part.map(({ id }) => id)))
  }
  yield* sql`UPDATE search_progress SET posts_to = (SELECT coalesce(max(id), 0) FROM posts)`
  yield* sql`SELECT gin_clean_pending_list('post_search_words')`
})

/** Writes people and statements of `Rows.ts`, with their counters and search entries. No server may run. */
export const addRows = (
  sql: SqlClient.SqlClient,
  people: ReadonlyArray<Names.Person>,
  story: ReadonlyArray<string>
) => {
  const run = (statements: ReadonlyArray<string>) => Effect.forEach(statements, (text) => sql.unsafe(text))
  return sql.withTransaction(Effect.all([
    // Switches triggers off. A hot counter would otherwise get a new version for each row.
    run(["SET LOCAL session_replication_role = replica", "SET LOCAL work_mem = '64MB'"]),
    sql`
      INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes) VALUES ('hot', '', 'Hot', '{}', ${scopes})
      ON CONFLICT DO NOTHING`,
    insertPeople(sql, people),
    run([...story, ...Counters.recount(FanoutMode.defaultThreshold.promoteAt)]),
    indexForSearch(sql)
  ]))
}

const fill = Effect.fnUntraced(function*(names: Names.Names, known: Statistics | "none", source: Source) {
  const sql = yield* SqlClient.SqlClient
  const ordinary = addRows(sql, Arrays.makeBy(Names.bystanders, names.bystander), Story.ordinaryDay(names))
  const hot = addRows(
    sql,
    [...Object.values(names.cast), ...Arrays.makeBy(names.sizes.followers, names.fan)],
    Story.hotDay(names)
  )
  const analyze = source === "autovacuum" ? Autovacuum.withHousekeeping(sql) : Effect.asVoid(sql`VACUUM (ANALYZE)`)

  const orders = {
    fresh: [ordinary, hot, analyze],
    stale: [ordinary, analyze, hot],
    skewed: [hot, analyze, ordinary],
    none: [ordinary, hot]
  }
  for (const step of orders[known]) yield* step
  yield* sql`UPDATE accounts SET admin = true, role = 'owner' WHERE id = ${BigInt(names.cast.moderator.id)}`
  const passwordHash = yield* hashPassword(Names.password)
  yield* sql`UPDATE accounts SET password_hash = ${passwordHash} WHERE id = ${BigInt(names.cast.star.id)}`
  return names
})

/** Fills a migrated, empty database on which no server runs yet. It needs a superuser. */
export const load = (
  databaseUrl: string,
  sizes: Names.Sizes,
  known: Statistics | "none" = "fresh",
  source: Source = "restore"
) =>
  Effect.provide(
    Effect.suspend(() => fill(Names.make(sizes, Date.now()), known, source)),
    Client.operatorLayer({ url: Redacted.make(databaseUrl), applicationName: "hot data" })
  )
