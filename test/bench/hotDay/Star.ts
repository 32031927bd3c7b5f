/** The star posts, edits, deletes and leaves, while bystanders go on with their day. */
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import { bystanders, ordinaryPosts, password, pollOptions } from "@rookery/testkit/hot/Names"
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { Site } from "./Site.ts"

/** Between a response and the next request of the same kind. */
const pauseMillis = 50

/** An idle connection reports its statistics after at most 10 s. */
const reportMillis = 11_000

/** Returns a function that runs an action, and the work that follows it, beside the requests of bystanders. */
const makeWatch = ({ names, send, settled }: Site) => {
  let turn = 0
  const next = () => names.bystander(turn++ % bystanders)
  const requests = [
    () => send(next(), "GET v1/timelines/home"),
    () => send(next(), "POST v1/statuses", { status: `Just a thought, number ${turn}` }),
    () => send(next(), `POST v1/statuses/${names.posts.ordinary.at(7 * turn % ordinaryPosts)}/favourite`),
    () => send(next(), "GET v2/notifications")
  ]
  return Effect.fnUntraced(function*(name: string, action: Effect.Effect<unknown, unknown>) {
    yield* say(name)
    const [tally, begun] = [{ name, requests: 0, failed: 0, longestMillis: 0 }, performance.now()]
    let isOver = false
    const repeat = Effect.fnUntraced(function*(request: typeof requests[number]) {
      const sent = performance.now()
      if (yield* Effect.isFailure(request())) tally.failed++
      tally.requests++
      tally.longestMillis = Math.max(tally.longestMillis, performance.now() - sent)
      yield* Effect.sleep(pauseMillis)
    }, Effect.repeat({ until: () => isOver }))
    const work = action.pipe(Effect.andThen(settled), Effect.map(() => void (isOver = true)))
    yield* Effect.all([work, ...requests.map((request) => repeat(request))], { concurrency: "unbounded" })
    return { ...tally, seconds: (performance.now() - begun) / 1_000 }
  })
}

export const measure = Effect.fnUntraced(function*(site: Site) {
  const { names: { cast: { star }, sizes, viral }, send, sql } = site
  const [watch, path] = [makeWatch(site), `v1/statuses/${viral}`]
  yield* watch("warming up", Effect.sleep(2_000))
  const baseline = yield* watch("the star does nothing", Effect.sleep(2_000))

  const posts = yield* watch("the star posts", send(star, "POST v1/statuses", { status: "There is more" }))
  const [bells] = yield* sql<{ notified: number; mostTogether: number }>`
    SELECT coalesce(sum(count), 0)::int AS notified, coalesce(max(count), 0)::int AS "mostTogether"
    FROM (SELECT count(*) FROM notifications WHERE kind = ${notificationKind.status} GROUP BY arrived) transactions`
  const edit = { status: "Did you all see it?", poll: { options: pollOptions, expires_in: 3_600 } }
  const edits = yield* watch("the star edits the viral post", send(star, `PUT ${path}`, edit))
  const deletes = yield* watch("the star deletes it", send(star, `DELETE ${path}`))

  const entriesRead = sql<{ table: string; entries: number }>`
    SELECT relname::text AS "table", sum(idx_tup_read)::float8 AS entries FROM pg_stat_user_indexes GROUP BY 1`
  const before = new Map((yield* entriesRead).map(({ entries, table }) => [table, entries]))
  const leaves = yield* watch("the star leaves", send(star, "POST x/account/delete", { password }))
  const entries = (yield* Effect.delay(entriesRead, reportMillis)).map((row) => (
    { table: row.table, perFollower: (row.entries - (before.get(row.table) ?? 0)) / sizes.followers }
  ))
  return {
    baseline,
    phases: [posts, edits, deletes, leaves],
    bells: { wanted: sizes.bells, ...bells! },
    entries: entries.toSorted((a, b) => b.perFollower - a.perFollower)
  }
})
