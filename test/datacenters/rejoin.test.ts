/** East is lost and comes back from a backup. West has heard all its later changes, and south only some. */
import { assert, layer } from "@effect/vitest"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as PostContent from "@rookery/datacenters/posts/PostContent"
import * as Votes from "@rookery/datacenters/posts/Votes"
import * as Restored from "@rookery/datacenters/rejoin/Restored"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import * as Moments from "@rookery/store/db/Moments"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { PollStore } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import { agreed, named, postAt, query, rejoin, serveUsernames, signUp, threeDatacenters } from "./inProcess/People.ts"
import { until } from "./People.ts"

const parts = PartsBlob.ofJson({ later: "a field of a later version" })!

const untilBackup = Effect.gen(function*() {
  const { deployment, east, south, west } = yield* threeDatacenters(inject("postgresUrl"), 2_000)
  const people = yield* Effect.all({
    ann: signUp(east, "ann"),
    eve: signUp(east, "eve"),
    leaver: signUp(east, "leaver"),
    bob: signUp(west, "Bob"),
    troll: signUp(west, "troll"),
    stalker: signUp(west, "stalker"),
    sue: signUp(south, "sue")
  })
  const { ann, bob, leaver, sue, troll } = people
  const posts = yield* Effect.all({
    kept: ann.post("kept"),
    deleted: ann.post("deleted"),
    edited: ann.post("first", { parts }),
    editLost: ann.post("first"),
    ofLeaver: leaver.post("bye"),
    poll: ann.post("which?", { poll: { options: ["a", "b"], multiple: false, hideTotals: false, seconds: 3_600 } }),
    ofBob: bob.post("of bob"),
    unliked: bob.post("unliked"),
    deletedByBob: bob.post("deleted by bob")
  })
  yield* agreed(deployment)
  yield* Effect.all([bob.follow(ann), troll.follow(ann), ann.follow(sue), leaver.follow(bob), ann.like(posts.unliked)])
  yield* agreed(deployment)
  for (const due of ["now", "tomorrow 23:00"]) {
    yield* query(
      east,
      `
      INSERT INTO scheduled_posts (account, scheduled_at, draft, media, request_key, attempt_at) VALUES (${ann.id}, '${due}', '{}', '{}', '${due}', 'tomorrow 23:00')`
    )
  }
  const applicant = yield* signUp(east, "applicant")
  yield* query(
    east,
    `INSERT INTO sign_ups (account, approved, confirmed, username) VALUES (${applicant.id}, false, false, '')`
  )
  const lose = yield* east.backUp
  yield* serveUsernames(east)
  return { deployment, east, west, south, lose, applicant, ...people, ...posts }
})

const untilLoss = Effect.gen(function*() {
  const before = yield* untilBackup
  const { ann, bob, deployment, east, eve, kept, ofBob, poll, stalker, sue, west } = before
  const { copies, datacenters } = west.running()!.replication
  const readInWest = Effect.fnUntraced(function*(ids: ReadonlyArray<PostId>) {
    yield* agreed({ ...deployment, all: [east, west] })
    for (const id of ids) yield* copies.put([PostContent.ofPost((yield* postAt(east, id))!)])
  })

  const newcomer = yield* signUp(east, "newcomer")
  const retiredName = Array.from({ length: 50 }, (_, i) => `gone${i}`).find((name) =>
    Datacenters.usernameOwnerOf(datacenters, name) === east.number
  )!
  yield* (yield* signUp(west, retiredName)).leave
  yield* (yield* signUp(east, "visitor")).leave
  yield* Effect.all([
    ann.block(before.troll),
    ann.follow(sue, false),
    sue.block(eve),
    stalker.follow(ann),
    newcomer.follow(bob),
    eve.follow(ann)
  ])
  yield* Effect.all([
    ann.like(ofBob),
    ann.like(before.unliked, false),
    eve.like(kept),
    bob.like(kept),
    bob.remove(before.deletedByBob)
  ])
  yield* Votes.send(west.running()!.replication, east.number, [{ account: bob.id, postId: poll, choices: 1 }])
  yield* east.run(Effect.flatMap(PollStore, (polls) => polls.vote([{ account: eve.id, postId: poll, choices: 2 }])))
  const question = yield* bob.post("a question")
  const regretted = yield* ann.post("regretted")
  yield* ann.edit(before.editLost, "second")
  const [rude, withdrawn, ofTroll] = yield* Effect.all([
    signUp(east, "rude"),
    bob.post("withdrawn"),
    before.troll.post("of troll")
  ])
  yield* agreed(deployment)

  const refusedToday = yield* Effect.all([
    eve.post("to a deleted post of east", { replyTo: regretted }),
    eve.post("to a deleted post of west", { replyTo: withdrawn }),
    eve.post("before the block", { replyTo: ofTroll, parts: PartsBlob.ofJson({ quote: String(ofBob) })! }),
    rude.post("before the suspension"),
    rude.post("", { parts: PartsBlob.ofJson({ custom: '{"km":5}' })! }),
    rude.post("", { parts: PartsBlob.ofJson({ quote: String(ofBob) })! }),
    rude.post("", { repostOf: ofTroll })
  ])
  const card = PartsBlob.ofJson({ card: { url: "https://site.test/" } })
  yield* east.run(Effect.flatMap(PostStore, (posts) => posts.setParts(refusedToday[0], 1, card)))
  const rowsOfRefused = query(
    east,
    `
    SELECT text, reply_to, reply_to_author, conversation, repost_of, deleted_at FROM posts WHERE id IN (${refusedToday.join()}) ORDER BY id`
  )
  const rowsBeforeLoss = yield* rowsOfRefused
  yield* readInWest(refusedToday)
  yield* Effect.all([bob.remove(withdrawn), before.troll.block(eve)])
  yield* east.run(
    Effect.flatMap(ModerationStore, (moderation) => moderation.setSuspended(rude.id, true, { by: null, reason: "" }))
  )
  const served = yield* signUp(east, "served")
  yield* query(east, `INSERT INTO sanctions (account, kind) VALUES (${served.id}, 'suspend')`)
  yield* query(east, "UPDATE sign_ups SET confirmed = true")
  yield* until(
    "west has the sanction and the confirmation",
    query(west, "SELECT 1 FROM sanctions, sign_ups WHERE confirmed"),
    (rows) => rows.length > 0
  )
  yield* agreed(deployment)

  deployment.network.cut("east", "south")
  const later = yield* Effect.all({
    read: newcomer.post("an answer", { replyTo: question, mentions: ["bob"], parts }),
    unread: ann.post("unread", { replyTo: question }),
    repost: ann.post("", { repostOf: ofBob })
  })
  yield* Effect.all([
    ann.remove(before.deleted),
    ann.remove(regretted),
    ann.edit(before.edited, "second"),
    ann.edit(before.editLost, "third")
  ])
  yield* Effect.all([
    ann.change(stalker, { _tag: "RemoveFollower" }),
    ann.update({ displayName: "Ann", locked: true }),
    before.leaver.leave
  ])
  yield* readInWest([later.read, before.edited])
  yield* before.lose
  yield* query(west, "UPDATE sanctions SET lifted_at = now()")
  yield* query(west, `INSERT INTO sign_up_decisions VALUES (${before.applicant.id}, true)`)
  return { ...before, ...later, newcomer, question, regretted, retiredName, rowsOfRefused, rowsBeforeLoss }
})

const story = Effect.gen(function*() {
  const lost = yield* untilLoss
  const { deployment, east } = lost
  const whileCut = yield* Effect.flip(east.command((context) => rejoin(context, { waitMillis: 0 })))
  deployment.network.heal("east", "south")
  const whenOld = yield* Effect.flip(
    east.command((context) => rejoin({ ...context, settings: { ...context.settings, tombstoneMillis: 1 } }))
  )
  yield* Effect.exit(
    east.command((context) =>
      rejoin(context, { report: (line) => line === "recovering posts" ? Effect.die("killed") : Effect.void })
    )
  )
  const whenInterrupted = yield* Effect.flip(east.command(() => Restored.requireRejoined))
  const lastLoss = Effect.map(
    query(lost.west, `SELECT ${Moments.millisOf("changesLostAt")} AS at`),
    ([row]) => Number(row!["at"])
  )
  const lossBefore = yield* lastLoss
  const summaries = [yield* east.command(rejoin), yield* east.command(rejoin)]
  const lossNotes = [lossBefore, yield* lastLoss]
  const shownAtStart = yield* east.command(() =>
    Effect.andThen(
      Restored.requireRejoined,
      Effect.flatMap(
        PostStore,
        (posts) => posts.byIds([lost.deleted, lost.deletedByBob, lost.ofLeaver, lost.regretted])
      )
    )
  )
  const decidedAtStart = yield* east.command(() =>
    Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
      SELECT username FROM accounts WHERE disabled_at IS NOT NULL AND NOT remote
      UNION ALL SELECT 'pending' FROM sign_ups WHERE pending`)
  )
  yield* east.start
  yield* serveUsernames(east)
  yield* agreed(deployment)
  return { ...lost, whileCut, whenOld, whenInterrupted, summaries, lossNotes, shownAtStart, decidedAtStart }
})

class Story extends Context.Service<Story, Effect.Success<typeof story>>()("test/RejoinStory") {}

layer(Layer.effect(Story, story), { excludeTestServices: true, timeout: 200_000 })(
  "a datacenter that rejoins",
  (it) => {
    it.effect("refuses an unreachable datacenter and an old backup, and starts no server before the end", () =>
      Effect.map(Story, ({ whenInterrupted, whenOld, whileCut }) => {
        assert.include(String(whileCut), "south is not ready")
        assert.include(String(whenOld), "older than TOMBSTONE_DAYS")
        assert.include(String(whenInterrupted), "rookery datacenters rejoin")
      }))

    it.effect("continues after an interruption, and does nothing the next time", () =>
      Effect.map(Story, ({ summaries }) => {
        assert.deepInclude(summaries[0], {
          accountsDeleted: 2,
          postsRecovered: 9,
          postsLost: 1,
          postsDeleted: 2,
          editsRecovered: 1,
          editsLost: 1
        })
        assert.deepEqual(Object.entries(summaries[1]!).filter(([, count]) => count > 0), [])
      }))

    it.effect(
      "brings back no deleted post or account, not even for a moment (I3)",
      Effect.fnUntraced(function*() {
        const { east, regretted, shownAtStart, south } = yield* Story
        assert.deepEqual(shownAtStart, [])
        assert.isUndefined(yield* postAt(south, regretted))
        assert.isUndefined(yield* named(east, "leaver"))
      })
    )

    it.effect("ends the rest of repair in the others", () =>
      Effect.gen(function*() {
        const { lossNotes } = yield* Story
        assert.isAbove(lossNotes[1]!, lossNotes[0]!)
      }))

    it.effect("has carried out what the staff decided meanwhile before a server starts", () =>
      Effect.map(Story, ({ decidedAtStart }) => assert.deepEqual(decidedAtStart, [{ username: "rude" }])))

    it.effect(
      "recovers cached texts and reposts, and withdraws the other posts and edits",
      Effect.fnUntraced(function*() {
        const { east, edited, editLost, ofBob, question, read, repost, unread, west } = yield* Story
        assert.deepInclude(yield* postAt(east, read), { text: "an answer", replyTo: question, parts })
        assert.deepInclude(yield* postAt(east, repost), { repostOf: ofBob })
        assert.deepInclude(yield* postAt(east, edited), { text: "second", parts })
        assert.deepInclude(yield* postAt(east, editLost), { text: "first", version: 4 })
        assert.isUndefined(yield* postAt(west, unread))
      })
    )

    it.effect(
      "recovers mentions of names with capital letters",
      Effect.fnUntraced(function*() {
        const { bob, east, read } = yield* Story
        assert.deepInclude(yield* postAt(east, read), { mentions: [{ id: bob.id, username: "Bob" }] })
      })
    )

    it.effect(
      "recovers posts from before a block, a suspension, or the deletion of their parent",
      Effect.fnUntraced(function*() {
        const { rowsBeforeLoss, rowsOfRefused } = yield* Story
        assert.deepEqual(yield* rowsOfRefused, rowsBeforeLoss)
      })
    )

    it.effect(
      "recovers quotes and links with their posts",
      Effect.fnUntraced(function*() {
        const { deployment, ofBob } = yield* Story
        for (const at of deployment.all) {
          assert.deepInclude(yield* postAt(at, ofBob), { quotes: 2 })
          assert.deepEqual(yield* query(at, "SELECT host FROM post_links"), [{ host: "site.test" }])
          assert.isEmpty(yield* query(at, "SELECT FROM replicated_rows WHERE table_name IN ('quotes', 'post_links')"))
        }
      })
    )

    it.effect(
      "keeps later profiles, blocks, follows and removed followers",
      Effect.fnUntraced(function*() {
        const { ann, bob, east, eve, newcomer, stalker, sue, troll } = yield* Story
        assert.deepInclude(yield* named(east, "ann"), { displayName: "Ann", locked: true })
        assert.deepInclude(yield* ann.relation(troll), { blocking: true, followedBy: false })
        assert.deepInclude(yield* ann.relation(stalker), { followedBy: false, requestedBy: false })
        assert.isFalse((yield* ann.relation(sue)).following)
        assert.isTrue((yield* eve.relation(sue)).blockedBy)
        assert.isTrue((yield* newcomer.relation(bob)).following)
      })
    )

    it.effect(
      "counts only the likes, replies, follows and votes that still exist (I10)",
      Effect.fnUntraced(function*() {
        const { deployment, kept, ofBob, poll, question, unliked } = yield* Story
        for (const at of deployment.all) {
          assert.deepInclude(yield* postAt(at, kept), { likes: 1 })
          assert.deepInclude(yield* postAt(at, ofBob), { likes: 1, reposts: 1 })
          assert.deepInclude(yield* postAt(at, unliked), { likes: 0 })
          assert.deepInclude(yield* postAt(at, question), { replies: 1 })
          assert.deepInclude(yield* named(at, "ann"), { followers: 1, following: 0, statuses: 5 })
          assert.deepEqual(yield* query(at, `SELECT votes::text, voters FROM polls WHERE post_id = ${poll}`), [{
            votes: "{1,0}",
            voters: 1
          }])
        }
      })
    )

    it.effect(
      "gives no name away that was taken since the backup",
      Effect.fnUntraced(function*() {
        const { east, newcomer, retiredName, south } = yield* Story
        assert.deepInclude(yield* named(east, "newcomer"), { id: newcomer.id, remote: false, disabledAt: null })
        for (const name of ["newcomer", "leaver", retiredName]) {
          assert.equal(yield* Effect.flip(signUp(south, name)), "username")
        }
      })
    )

    it.effect(
      "publishes no scheduled post twice, and uses no id again",
      Effect.fnUntraced(function*() {
        const { east, repost } = yield* Story
        assert.deepEqual(yield* query(east, "SELECT request_key FROM scheduled_posts WHERE attempt_at IS NULL"), [{
          request_key: "now"
        }])
        assert.lengthOf(
          yield* query(
            east,
            `SELECT FROM machine_leases WHERE machine = ${Snowflake.machineOf(repost)} AND high_water >= ${
              Snowflake.millisOf(repost)
            }`
          ),
          1
        )
      })
    )

    it.effect(
      "makes new changes that the others accept (I5)",
      Effect.fnUntraced(function*() {
        const { ann, bob, deployment, edited, ofBob, south, sue, troll } = yield* Story
        yield* Effect.all([
          ann.update({ displayName: "Back" }),
          ann.block(troll, false),
          ann.follow(sue),
          ann.like(ofBob, false),
          ann.edit(edited, "third")
        ])
        const fresh = yield* ann.post("back again")
        yield* agreed(deployment)
        assert.deepInclude(yield* named(south, "ann"), { displayName: "Back", following: 1 })
        yield* until("bob gets the new post", bob.home, (home) => home.includes(String(fresh)))
      })
    )
  }
)
