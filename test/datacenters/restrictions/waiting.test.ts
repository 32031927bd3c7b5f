/** What waits for another cell's restrictions, what passes it, and what the rule costs (I23). */
import { assert, it } from "@effect/vitest"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { clientOf, rows } from "../answers/Site.ts"
import * as People from "../People.ts"
import * as Cells from "./Cells.ts"
import { secret } from "./Cells.ts"

const hasPost = ({ id }) => `EXISTS (SELECT FROM posts WHERE id = ${id} AND deleted_at IS NULL)`

it.live(
  "a bad row holds back only private posts, follows and notifications, which survive a restart",
  Cells.run(function*({ east, west, ...cells }) {
    const [staff, author] = [yield* cells.join(east, "owner"), yield* cells.join(east)]
    const [reader, other] = [yield* cells.join(west), yield* cells.join(west)]
    yield* cells.settle
    yield* reader.follow(author.id)
    const regretted = yield* author.post("regretted")
    yield* cells.settle

    yield* rows(west, "ALTER TABLE sanctions ADD CONSTRAINT refuses_all CHECK (false)")
    yield* staff.send("POST", `/v1/admin/accounts/${other.id}/action`, { type: "sensitive" })
    const poll = { options: [secret, "no"], expires_in: 3_600 }
    const kept = yield* author.post(`${secret} kept`, { visibility: "private", poll })
    const deleted = yield* author.post(`${secret} deleted`, { visibility: "private" })
    yield* author.post(`@${reader.name} ${secret} message`, { visibility: "direct" })
    yield* author.follow(reader.id)
    const open = yield* author.post(`@${reader.name} in public`)
    for (const { id } of [regretted, deleted]) yield* author.remove(id)
    yield* author.send("POST", `/v1/accounts/${other.id}/block`)

    yield* Cells.holds(west, `${hasPost(open)} AND NOT ${hasPost(regretted)} AND EXISTS (SELECT FROM blocks)`)
    assert.strictEqual((yield* reader.status(open.id)).status, 200)
    yield* Cells.findsNothing(reader, kept)
    assert.isEmpty(yield* reader.notifications)
    const waitedSeconds = Effect.sync(() => Metrics.gossipWaitingSeconds.at("east", "sanctions").value)
    yield* People.until("the metric names the table", waitedSeconds, (seconds) => seconds > 0)

    // Neither gossip nor repair sends anything again.
    yield* Cells.holds(east, "NOT EXISTS (SELECT FROM gossip_outbox)")
    const link = Effect.sync(() => west.running().replication.links.state("east"))
    yield* People.until("all is acknowledged", link, ({ pending }) => pending === 0)
    cells.stop("east", "west", "repair", "toAll", "toOne")
    yield* west.stop
    yield* west.start
    const returned = clientOf({ ...reader, frontsUrl: yield* cells.serve(west) })
    yield* rows(west, "ALTER TABLE sanctions DROP CONSTRAINT refuses_all")
    yield* Cells.holds(west, `NOT EXISTS (SELECT FROM gossip_waiting) AND ${hasPost(kept)} AND NOT ${hasPost(deleted)}`)
    assert.lengthOf(yield* rows(west, `SELECT FROM polls WHERE post_id = ${kept.id}`), 1)
    assert.lengthOf(yield* returned.get("/v1/conversations"), 1)
    assert.sameMembers((yield* returned.notifications).map(({ type }) => type), ["mention", "mention", "follow"])
    assert.strictEqual(yield* waitedSeconds, 0)
  }, { datacenters: 2 }),
  180_000
)

it.live(
  "without new restrictions, private posts and follows cost no request for tables",
  Cells.run(function*({ east, west, ...cells }) {
    const [author, reader, blocked] = [yield* cells.join(east), yield* cells.join(west), yield* cells.join(west)]
    yield* cells.settle
    yield* author.send("POST", `/v1/accounts/${blocked.id}/block`)
    const older = yield* author.post("from before the follow", { visibility: "private" })
    yield* cells.settle

    cells.requests.length = 0
    const queued = rows(west, "SELECT last_value::text, is_called FROM gossip_waiting_id_seq")
    const queuedBefore = yield* queued
    const stream = yield* Cells.listen(reader)
    yield* reader.follow(author.id)
    yield* cells.settle
    yield* author.post(secret, { visibility: "private" })
    yield* author.post(`@${reader.name} psst`, { visibility: "direct" })
    yield* Cells.receives(stream, secret)
    yield* reader.like(older.id)
    yield* reader.send("POST", `/v1/accounts/${author.id}/unfollow`)
    yield* cells.settle
    assert.isEmpty(cells.requests.filter(({ channel }) => channel === "tables"))
    assert.deepStrictEqual(yield* queued, queuedBefore)
  }, { datacenters: 2 }),
  120_000
)

it.live(
  "a new group is not taken for a person while its row is missing",
  Cells.run(function*({ east, west, ...cells }) {
    const [teacher, pupil, outsider] = [yield* cells.join(east), yield* cells.join(west), yield* cells.join(west)]
    yield* cells.settle
    cells.stop("east", "west", "poll")
    for (
      const [username, visibility, slow] of [
        ["by_gossip", "private", "repair"],
        ["by_repair", "private", "toAll"],
        ["for_all", "public", "repair"]
      ]
    ) {
      cells.stop("east", "west", "tables", slow)
      const group = yield* teacher.send("POST", "/x/groups", { username, visibility, joining: "open" })
      yield* Cells.holds(west, "EXISTS (SELECT FROM gossip_waiting WHERE message IS NOT NULL)")
      assert.isEmpty(yield* rows(west, `SELECT FROM accounts WHERE username = '${username}'`))

      cells.resume("east", "west", "tables")
      yield* People.soon("the group is known", pupil.send("POST", `/x/groups/${group.id}/join`))
      const post = yield* pupil.post(`@${username} ${secret}`, { visibility: "public" })
      assert.strictEqual(post.group.id, group.id)
      if (visibility === "private") yield* Cells.findsNothing(outsider, post)
      cells.resume("east", "west", slow)
      yield* Cells.holds(west, "NOT EXISTS (SELECT FROM gossip_waiting)")
    }
  }, { datacenters: 2 }),
  120_000
)
