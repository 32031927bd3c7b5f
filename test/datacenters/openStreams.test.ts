import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { once } from "node:events"
import * as CutCells from "./CutCells.ts"
import * as EventStream from "./EventStream.ts"
import * as People from "./People.ts"

/** Returns a function that waits for events, and checks that no others came since its last call. */
const listen = Effect.fnUntraced(function*({ frontsUrl, token }, stream) {
  const socket = new WebSocket(`${frontsUrl.replace("http", "ws")}/api/v1/streaming?stream=${stream}`, token)
  yield* Effect.addFinalizer(() => Effect.sync(() => socket.close()))
  const received = []
  socket.addEventListener("message", ({ data }) => {
    const { event, payload } = JSON.parse(data)
    if (event === "notifications_changed") return
    const body = event === "delete" ? { content: payload } : JSON.parse(payload)
    received.push(`${event} ${(body.status ?? body.last_status ?? body).content.replaceAll(/<[^<>]*>/g, "")}`)
  })
  yield* Effect.promise(() => once(socket, "open"))
  return (...events) =>
    Effect.map(
      People.until(events.join(), Effect.succeed(received), () => events.every((one) => received.includes(one))),
      () => assert.sameMembers(received.splice(0), events)
    )
})

it.live(
  "an open stream gets what another cell sent during a cut, unless it is deleted or blocked by then (I9)",
  () =>
    Effect.gen(function*() {
      const { ann, bob, cat, ...cells } = yield* CutCells.start()
      for (const author of [bob, cat]) yield* ann.follow(author.id)
      yield* cells.everywhere("(SELECT count(*) FROM follows) = 2 AND NOT EXISTS (SELECT FROM backfills)")
      const edited = yield* bob.post("first")
      const old = yield* bob.post("old")
      yield* cells.delivered(old)
      const home = yield* listen(ann, "user")
      const direct = yield* listen(ann, "direct")

      cells.cut()
      yield* cat.post("blocked later, @ann")
      const regretted = yield* bob.post("deleted later")
      yield* bob.edit(edited.id, "second")
      yield* bob.remove(old.id)
      const message = yield* bob.post("psst @ann", { visibility: "direct" })
      const last = yield* bob.post("hello @ann")
      cells.resumeReplication()
      yield* cells.delivered(last)
      yield* ann.post("goes ahead")
      yield* bob.remove(regretted.id)
      yield* home(`delete ${old.id}`, `delete ${regretted.id}`, "update goes ahead")
      yield* ann.send("POST", `/v1/accounts/${cat.id}/block`)

      cells.resumeReads()
      yield* direct("conversation psst @ann")
      yield* home("status.update second", "update hello @ann", "notification hello @ann", "notification psst @ann")

      yield* bob.remove(message.id)
      yield* direct(`delete ${message.id}`)
    }),
  180_000
)

it.live(
  "strangers in another cell reach those whom they mention with edits, and a thread's watchers with replies",
  () =>
    Effect.gen(function*() {
      const { ann, bob, cat } = yield* CutCells.start()
      const home = yield* listen(ann, "user")
      for (const visibility of ["public", "private", "direct"]) {
        const { id } = yield* bob.post(`${visibility} @ann`, { visibility })
        yield* home(`notification ${visibility} @ann`)
        yield* bob.edit(id, `still ${visibility} @ann`)
        yield* home(`status.update still ${visibility} @ann`)
      }

      // The watcher's cell has a row for none of these posts.
      const first = yield* bob.post("first")
      const watched = yield* EventStream.listen(ann, `/api/x/stream?watch[]=thread:${first.id}`)
      const reply = yield* cat.post("reply", { in_reply_to_id: first.id })
      const answer = yield* bob.post("answer", { in_reply_to_id: reply.id })
      const events = yield* People.until("both replies", watched, ({ length }) => length >= 2)
      assert.sameMembers(events.map(({ data }) => JSON.parse(JSON.parse(data).payload).id), [reply.id, answer.id])
    }),
  180_000
)
