/** A narrowing takes effect in other cells while restrictions wait, and repair finds one that was lost, or a comment's root. */
import { assert, describe, it } from "@effect/vitest"
import * as ScanStore from "@rookery/datacenters/gossip/ScanStore"
import { Effect } from "effect"
import { rows } from "../answers/Site.ts"
import * as EventStream from "../EventStream.ts"
import * as People from "../People.ts"
import * as Cells from "./Cells.ts"

const loses = (reader, post) =>
  People.until(`${reader.name} loses the post`, reader.status(post.id), ({ status }) => status !== 200)

describe.each([["sparse", Cells.week], ["with all rows", 0]])("cells that are %s", (_, rowMillis) => {
  it.live(
    "follow a narrowing at once, repair a lost one, and send no events for a limit of past posts",
    Cells.run(function*(cells) {
      const { east, south, west } = cells
      const [author, follower, blocked] = [yield* cells.join(east), yield* cells.join(west), yield* cells.join(west)]
      const [loner, commenter] = [yield* cells.join(east), yield* cells.join(south)]
      const strangers = [yield* cells.join(west), yield* cells.join(south)]
      yield* cells.settle
      for (const fan of [follower, commenter]) yield* fan.send("POST", `/v1/accounts/${author.id}/follow`)
      yield* cells.settle
      const narrow = ({ id }, visibility) => author.send("PUT", `/x/statuses/${id}/audience`, { visibility })
      const posts = yield* Effect.forEach(
        ["first", `@${follower.name} second`, "lost", "past"],
        (text) => author.post(text)
      )
      const [first, second, lost, past] = posts
      yield* cells.settle
      for (const post of posts) {
        for (const one of strangers) assert.strictEqual((yield* one.status(post.id)).status, 200)
      }

      // A row is narrower than the owner's state of the same version, as if that state had been fetched a moment earlier.
      const ahead = yield* author.post("ahead")
      yield* cells.settle
      yield* rows(west, `UPDATE posts SET visibility = 2 WHERE id = ${ahead.id}`)
      yield* loses(strangers[0], ahead)

      const home = yield* Cells.listen(follower)
      const everybody = yield* EventStream.listen(strangers[0], "/api/v1/streaming/public")

      // Nobody follows this author, so a sparse cell has only the text and the state of the post.
      const unfollowed = yield* loner.post("unfollowed")
      yield* Cells.receives(everybody, unfollowed.id)
      assert.strictEqual((yield* strangers[0].status(unfollowed.id)).status, 200)

      for (const from of ["east", "south"]) cells.stop(from, "west", "poll", "tables")
      yield* author.send("POST", `/v1/accounts/${blocked.id}/block`)
      yield* narrow(first, "private")
      yield* narrow(second, "only_me")
      for (const stranger of strangers) yield* loses(stranger, first)
      yield* loses(follower, second)
      yield* Cells.receives(everybody, first.id)
      yield* Cells.receives(home, second.id)
      yield* Cells.holds(west, "EXISTS (SELECT FROM gossip_waiting)")
      cells.stop("east", "west", "fetch")
      yield* loner.send("PUT", `/x/statuses/${unfollowed.id}/audience`, { visibility: "private" })
      yield* loses(strangers[0], unfollowed)
      const isDeletion = ({ data, event }) => event === "delete" && data.includes(unfollowed.id)
      yield* People.until("the deletion in the public stream", everybody, (events) => events.some(isDeletion))
      cells.resumeAll()
      yield* cells.settle
      yield* People.until("the follower's read", follower.status(first.id), ({ status }) => status === 200)

      // Nobody in the west follows the commenter, so only the mention gives the comment a row there.
      const comment = yield* commenter.post(`@${follower.name} so true`, { in_reply_to_id: first.id })
      assert.include(comment, { audience: "comment" })
      const isMention = ({ status }) => status?.id === comment.id
      yield* People.until("the comment's mention", follower.get("/v1/notifications"), (all) => all.some(isMention))

      // A cell of 0.11 stores the version, and neither the visibility nor the parts.
      yield* narrow(lost, "private")
      yield* cells.settle
      yield* rows(west, `UPDATE posts SET visibility = 0, parts = NULL WHERE id = ${lost.id}`)
      yield* rows(west, `UPDATE posts SET parts = NULL WHERE id = ${comment.id}`)
      // Its upgrade starts a full scan.
      yield* west.run(Effect.flatMap(ScanStore.make, (store) => store.noteLoss()))
      yield* Cells.holds(west, `(SELECT is_followers_only(visibility) FROM posts WHERE id = ${lost.id})`)
      yield* Cells.holds(west, `(SELECT parts -> 'commentOn' IS NOT NULL FROM posts WHERE id = ${comment.id})`)

      yield* author.send("POST", "/x/audience/past", { visibility: "private" })
      for (const stranger of strangers) yield* loses(stranger, past)
      yield* cells.settle
      const last = yield* author.post("last")
      for (const stream of [home, everybody]) {
        assert.notInclude(JSON.stringify(yield* Cells.receives(stream, last.id)), past.id)
      }
    }, { rowMillis }),
    240_000
  )
})
