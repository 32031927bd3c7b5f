/** What a cell does while it lacks a member or a thread's first post, or cannot apply a change that has waited. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { rows } from "../answers/Site.ts"
import * as People from "../People.ts"
import * as Cells from "./Cells.ts"

const tries = (person, status, more) => person.call("/v1/statuses", { method: "POST", body: { status, ...more } })

it.live(
  "a message to a member whom the cell does not know yet is refused, and delivered later",
  Cells.run(function*({ east, west, ...cells }) {
    const [author, approved] = [yield* cells.join(west), yield* cells.join(east)]
    // Other cells have an account that awaits approval or confirmation as a disabled one.
    yield* rows(east, `UPDATE accounts SET disabled_at = now() WHERE id = ${approved.id}`)
    yield* Cells.holds(
      west,
      `EXISTS (SELECT FROM accounts WHERE username = '${approved.name}' AND disabled_at IS NOT NULL)`
    )
    yield* cells.settle
    cells.stop("east", "west", "toAll", "repair")
    yield* rows(east, `UPDATE accounts SET disabled_at = NULL WHERE id = ${approved.id}`)
    assert.strictEqual((yield* tries(author, `@${approved.name} Welcome`, { visibility: "direct" })).status, 503)
    const newcomer = yield* cells.join(east)
    const earlier = yield* author.post("@nobody_at_all Hello", { visibility: "direct" })
    const text = `@${newcomer.name} Welcome`
    for (
      const { json, status } of [
        yield* tries(author, text, { visibility: "direct" }),
        yield* author.call(`/v1/statuses/${earlier.id}`, { method: "PUT", body: { status: text } })
      ]
    ) {
      assert.strictEqual(status, 503)
      assert.include(json.error, `@${newcomer.name}`)
    }

    cells.resume("east", "west", "toAll", "repair")
    yield* People.soon("it is sent", author.post(text, { visibility: "direct" }))
    yield* People.until("it arrives", newcomer.get("/v1/conversations"), (all) => all.length === 1)
  }, { datacenters: 2 }),
  120_000
)

it.live(
  "the rules of a thread hold in a cell that cannot load its first post",
  Cells.run(function*({ east, west, ...cells }) {
    const [author, friend] = [yield* cells.join(east), yield* cells.join(east)]
    const [reader, troll] = [yield* cells.join(west), yield* cells.join(west)]
    yield* cells.settle
    const root = yield* author.post("Hello")
    const kind = yield* People.soon("a reply", reader.post("Hi", { in_reply_to_id: root.id }))
    const rude = yield* troll.post("Go away", { in_reply_to_id: kind.id })
    const tomorrow = new Date(Date.now() + 86_400_000).toISOString()
    yield* troll.post("Later", { in_reply_to_id: kind.id, scheduled_at: tomorrow })
    yield* friend.post("Hi", { in_reply_to_id: root.id })
    yield* cells.settle

    cells.stop("east", "west", "fetch")
    yield* author.send("PUT", `/x/statuses/${rude.id}/hidden`)
    yield* author.send("PUT", `/v1/statuses/${root.id}/interaction_policy`, { reply_policy: "nobody" })
    yield* cells.settle
    yield* People.until("the first post is unavailable", troll.status(root.id), ({ status }) => status === 503)
    assert.strictEqual((yield* tries(troll, "Again", { in_reply_to_id: kind.id })).status, 503)
    const context = reader.get(`/v1/statuses/${kind.id}/context`)
    assert.isEmpty((yield* context).descendants)
    // While the reply waits, its author can still find it, and so cancel it.
    yield* rows(west, "UPDATE scheduled_posts SET scheduled_at = now(), attempt_at = now()")
    yield* Cells.holds(west, "EXISTS (SELECT FROM scheduled_posts WHERE attempt_at > now() + interval '3 seconds')")
    yield* People.until("it is listed", troll.get("/v1/scheduled_statuses"), (all) => all.length === 1)
    yield* rows(west, "UPDATE scheduled_posts SET scheduled_at = now() - interval '1 day', attempt_at = now()")
    yield* Cells.holds(west, "NOT EXISTS (SELECT FROM scheduled_posts WHERE attempt_at IS NOT NULL)")
    assert.strictEqual((yield* troll.get("/v1/scheduled_statuses"))[0]?.failure.code, "unreachable")

    cells.resume("east", "west", "fetch")
    yield* author.remove(root.id)
    yield* People.until("the first post is gone", troll.status(root.id), ({ status }) => status === 404)
    const polite = yield* troll.post("Sorry", { in_reply_to_id: kind.id })
    const { descendants } = yield* People.until("the other reply shows", context, (one) => one.descendants.length > 0)
    assert.deepStrictEqual(descendants.map(({ id }) => id), [polite.id])
  }, { datacenters: 2 }),
  120_000
)

it.live(
  "a private post that has waited outlasts a brief error",
  Cells.run(function*({ east, west, ...cells }) {
    const [staff, author, reader] = [yield* cells.join(east, "owner"), yield* cells.join(east), yield* cells.join(west)]
    yield* cells.settle
    cells.stop("east", "west", "poll", "tables", "repair")
    yield* staff.send("POST", `/v1/admin/accounts/${author.id}/action`, { type: "sensitive" })
    const { id } = yield* author.post(`@${reader.name} Psst`, { visibility: "direct" })
    yield* Cells.holds(west, "EXISTS (SELECT FROM gossip_waiting WHERE message IS NOT NULL)")

    yield* rows(west, `ALTER TABLE posts ADD CONSTRAINT refuses_it CHECK (id <> ${id})`)
    cells.resume("east", "west", "poll", "tables")
    yield* Cells.holds(west, "NOT EXISTS (SELECT FROM gossip_waiting WHERE attempts = 0 AND message IS NOT NULL)")
    yield* Effect.sleep(3_500)
    yield* rows(west, "ALTER TABLE posts DROP CONSTRAINT refuses_it")
    assert.isEmpty(yield* rows(west, "SELECT FROM gossip_refused"))
    yield* Cells.holds(west, `EXISTS (SELECT FROM posts WHERE id = ${id})`)
  }, { datacenters: 2 }),
  120_000
)
