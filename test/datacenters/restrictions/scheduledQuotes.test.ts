import { assert, it } from "@effect/vitest"
import { rows } from "../answers/Site.ts"
import * as People from "../People.ts"
import * as Cells from "./Cells.ts"

it.live(
  "a scheduled quote obeys the policy that another cell's post has when the quote is due",
  Cells.run(function*({ east, west, ...cells }) {
    const [author, reader] = [yield* cells.join(east), yield* cells.join(west)]
    yield* cells.settle
    const [open, closed] = [yield* author.post("Open"), yield* author.post("Closed")]
    const scheduled_at = new Date(Date.now() + 86_400_000).toISOString()
    for (const { id } of [open, closed]) {
      yield* People.soon("a quote", reader.post(`About ${id}`, { quoted_status_id: id, scheduled_at }))
    }
    yield* author.send("PUT", `/v1/statuses/${closed.id}/interaction_policy`, { quote_approval_policy: "nobody" })
    yield* cells.settle
    yield* rows(west, "UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()")
    yield* Cells.holds(west, "NOT EXISTS (SELECT FROM scheduled_posts WHERE attempt_at IS NOT NULL)")
    assert.deepStrictEqual(
      (yield* reader.get("/v1/scheduled_statuses")).map(({ failure, params }) => [params.text, failure.code]),
      [[`About ${closed.id}`, "quote_refused"]]
    )
  }, { datacenters: 2 }),
  120_000
)
