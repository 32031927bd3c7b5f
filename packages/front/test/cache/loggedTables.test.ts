/** A long-lived cache stays wrong for days if it reads a table whose changes nothing announces. */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { AppStore } from "@rookery/store/apps/AppStore"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { SqlClient, Statement } from "effect/sql"
import { withFront } from "../fixtures/FrontFixture.ts"

const withoutTrigger = {
  "an app keeps the redirect URIs that it registered": ["oauth_apps"],
  "the bus announces likes, reposts, bookmarks and votes": [
    "likes",
    "reposts",
    "bookmarks",
    "poll_votes",
    "post_counts"
  ],
  "the bus announces new posts, and the trigger on posts logs deletions": ["group_counts", "quote_counts"],
  "these only decide whether a post is checked for replies": ["early_replies", "gossip_datacenters", "table_fills"],
  "a move ends with the deletion of the former account": ["account_moves"],
  "the emoji of a like changes no count": ["remote_likes"],
  "tokens are loaded again each day": ["app_active_days"]
}

it.live("each table that a renewed cache reads has a trigger for the change log, or a reason", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const ann = yield* client.signUp("ann")
    yield* client.ok("POST", "/api/v2/filters", { token: ann.token, json: { title: "None", context: ["home"] } })
    for (const text of ["one", "two @ann"]) {
      yield* client.ok("POST", `/api/v1/statuses/${(yield* client.post(ann, text)).id}/favourite`, ann)
    }
    yield* sql`SELECT FROM log_cache_change('all', '')`
    yield* Effect.andThen(readLog(client), client.ok("GET", "/api/v1/timelines/home", ann))
    yield* client.ok("GET", "/api/v1/markers?timeline[]=home", ann)
    yield* client.ok("GET", "/api/v2/notifications/unread_count", ann)

    const words = new Set<string>()
    const record = Effect.provideService(Statement.CurrentTransformer, (statement) => {
      for (const [, name] of statement.compile()[0].matchAll(/(?:FROM|JOIN) (\w+)/g)) words.add(name)
      return Effect.succeed(statement)
    })
    const { caches } = client.renewal
    const used = yield* Effect.filter(
      caches,
      ({ compare }) => Effect.map(record(compare(1)), ({ compared }) => compared > 0)
    )
    assert.deepStrictEqual(new Set(used.map(({ name }) => name)), new Set(caches.map(({ name }) => name)))
    // Only the name of a deleted account is looked for among the moves.
    yield* record((yield* AccountStore).currentNames([1n]))
    yield* record((yield* AppStore).actedFor([{ app: 1n, externalId: "7" }]))

    const unlogged = yield* sql`
      SELECT relname::text FROM pg_class c WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p')
        AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND starts_with(tgname, 'cached_'))`.values
    assert.sameMembers(unlogged.flat().filter((name) => words.has(name)), Object.values(withoutTrigger).flat())
  })))
