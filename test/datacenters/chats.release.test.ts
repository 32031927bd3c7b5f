/** Only the cell of somebody who has left a chat knows it, so that cell keeps the others' messages away. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as CutCells from "./CutCells.ts"
import { move } from "./inProcess/Moving.ts"

it.live("a chat stays left when the others write in another cell", () =>
  Effect.gen(function*() {
    const { ann, bob, cat, delivered } = yield* CutCells.start()
    const send = (by, text) => Effect.tap(by.post(text, { visibility: "direct" }), delivered)
    const first = yield* send(bob, "@ann @cat picnic?")
    const [{ id }] = yield* ann.get("/v1/conversations")
    yield* ann.send("POST", `/x/conversations/${id}/leave`)
    yield* send(cat, "@ann @bob she has left")
    const back = yield* send(ann, "@bob @cat back")
    const welcome = yield* send(cat, "@ann @bob welcome")

    const history = yield* ann.get(`/x/conversations/statuses?conversation_id=${id}`)
    assert.deepStrictEqual(history.map((one) => one.id), [welcome.id, back.id, first.id])
    const notifications = yield* ann.get("/v1/notifications?types[]=mention&include_filtered=true")
    assert.deepStrictEqual(notifications.map(({ status }) => status.id), [welcome.id, first.id])
    assert.lengthOf(yield* bob.get("/v1/timelines/direct"), 4)
  }), 180_000)

it.live("a chat stays left when another member moves, and one message rejoins it", () =>
  Effect.gen(function*() {
    const { ann, bob, cells: [east, west], delivered, everywhere } = yield* CutCells.start()
    const send = (by, text) => Effect.tap(by.post(text, { visibility: "direct" }), delivered)
    const first = yield* send(bob, "@ann @cat picnic?")
    const [{ id }] = yield* ann.get("/v1/conversations")
    yield* ann.send("POST", `/x/conversations/${id}/leave`)
    yield* move(west, "cat", east)
    yield* everywhere(
      "(SELECT count(*) FROM accounts WHERE username_key IN ('cat', 'cat_west') AND disabled_at IS NULL) = 2"
    )
    const missed = [yield* send(bob, "@ann @cat with her new account"), yield* send(bob, "@ann @cat_west and her old")]
    assert.lengthOf(new Set(missed.flatMap(({ mentions }) => mentions.map((one) => one.id))), 3)
    // Ann's inbox has only the chat with the former account, so she writes there.
    const back = yield* send(ann, "@bob @cat_west back")
    const welcome = yield* send(bob, "@ann @cat welcome")
    const inbox = yield* ann.get("/v1/timelines/direct")
    assert.deepStrictEqual(inbox.map((one) => one.id), [welcome.id, back.id, first.id])
  }), 180_000)
