/** The notification policy, the allowance of newcomers and safety mode, with the parties in three cells. */
import { assert, it } from "@effect/vitest"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Servers from "./everyRoute/Servers.ts"
import * as Stage from "./everyRoute/Stage.ts"
import * as Cast from "./everyRoute/story/Cast.ts"
import { setup } from "./everyRoute/story/SignUp.ts"
import * as Surroundings from "./everyRoute/Surroundings.ts"

const story = async ({ ann, bob, cat, eve, fay, mona, settle }: Cast.Cast) => {
  const senders = async (path) =>
    (await ann(`GET v1/${path}`)).map(({ account }) => account.username).toSorted().join(" ")
  /** Who has notified, who is held, and whose messages have arrived. */
  const inbox = async () => [
    await senders("notifications"),
    await senders("notifications/requests"),
    await senders("timelines/direct")
  ]
  const requests = async () => ({ id: (await ann("GET v1/notifications/requests")).map(({ id }) => id) })
  const post = (by, status, more = {}) => by("POST v1/statuses", { status, ...more })
  const message = (by, status, more = {}) => post(by, status, { visibility: "direct", ...more })

  for (let n = 0; n < 7; n++) await post(eve, `@ann Buy ${n}`)
  await message(eve, "@ann Buy")
  assert.deepStrictEqual(await inbox(), ["eve eve eve eve eve", "eve", ""])
  await ann("POST x/notifications/requests/block", await requests())

  await ann("PUT v2/notifications/policy", { for_private_mentions: "filter" })
  await message(bob, "@ann Yes", { in_reply_to_id: (await message(ann, "@bob Tea?")).id })
  await message(mona, "@ann About your report")
  const hello = await message(fay, "@ann Hello")
  assert.deepStrictEqual(await inbox(), ["bob mona", "fay", "ann bob mona"])
  await ann("POST v1/notifications/requests/accept", await requests())

  const { id } = await post(ann, "An opinion")
  await ann(`POST v1/accounts/${Cast.idOf(bob)}/follow`)
  await post(cat, "@ann Wrong", { in_reply_to_id: id })
  await ann("PUT x/safety_mode", { duration: "day" })
  const support = await post(bob, "Right", { in_reply_to_id: id })
  await post(mona, "Calm down", { in_reply_to_id: id })
  for (const way of [{ in_reply_to_id: id }, { in_reply_to_id: support.id }, { quoted_status_id: id }]) {
    assert.include((await cat("POST v1/statuses", { status: "No", ...way }, Stage.refused)).error, "the author follows")
  }
  await cat(`POST v1/statuses/${id}/favourite`)
  assert.deepStrictEqual(await inbox(), ["bob bob mona mona", "cat fay", "ann bob mona"])
  await ann("DELETE x/safety_mode")
  await post(cat, "Sorry", { in_reply_to_id: id })

  await ann("POST v1/notifications/clear")
  await ann("POST v1/notifications/requests/accept", await requests())
  await ann("PUT x/safety_mode", { duration: "day" })
  assert.deepStrictEqual(await inbox(), ["", "", "ann bob fay mona"])
  await fay(`PUT v1/statuses/${hello.id}`, { status: "@ann @cat An insult" })
  assert.deepStrictEqual(await inbox(), ["", "fay", "ann bob mona"])
  await settle()
}

it.live("strangers in other cells reach a member only as on one server", () =>
  Effect.scoped(Effect.gen(function*() {
    const servers = yield* Servers.start(3)
    const stage = Stage.make(servers, { routeOf: () => undefined, wantsAgain: () => false })
    const cast = Cast.make(stage, servers, yield* Surroundings.start)
    // This chapter uses the setup page, which turns spam protection on, and spreads the people over the cells.
    yield* Effect.promise(() => stage.play("setup", () => setup(cast)))
    const sql = Context.get(servers.cell(0).services, SqlClient.SqlClient)
    yield* sql`UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE username = 'ann'`
    yield* Effect.promise(() => stage.play("strangers", () => story(cast)))
    assert.strictEqual(stage.faults.join("\n"), "")
  })), 400_000)
