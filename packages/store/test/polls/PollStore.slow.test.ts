import { assert, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { kinds } from "@rookery/domain/notifications/Notification"
import type { PollDraft } from "@rookery/domain/polls/Poll"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type AccountRow, AccountStore } from "../../src/accounts/AccountStore.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { NotificationStore } from "../../src/notifications/NotificationStore.ts"
import { PollStore } from "../../src/polls/PollStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import * as Database from "../Database.ts"

const { people, post } = Database

const seed = Number(process.hrtime.bigint() & 0xffff_ffn)

/** A poll runs from the time in its post's id. Ids in these tests are from the beginning of the epoch. */
const seconds = Math.ceil((Date.now() - Snowflake.epochMillis) / 1_000) + 3_600

const draft = (more: Partial<PollDraft> = {}): PollDraft => ({
  options: ["red", "green", "blue"],
  multiple: false,
  hideTotals: false,
  seconds,
  ...more
})

const vote = (by: AccountRow, postId: PostId, choices: number) =>
  Effect.flatMap(
    PollStore,
    (polls) => Effect.map(polls.vote([{ account: by.id, postId, choices }]), ([result]) => result)
  )

const pollOf = (id: PostId) =>
  Effect.flatMap(PostStore, (posts) => Effect.map(posts.byIds([id]), ([found]) => found?.poll))

const totals = (id: PostId) => Effect.map(pollOf(id), (poll) => [poll?.votes, poll?.voters])

const edit = (id: PostId, poll: PollDraft | null | undefined) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    for (let done = false; !done;) {
      const [now] = yield* posts.byIds([id])
      done = (yield* posts.edit(id, now!.version, {
        text: "new",
        spoiler: "",
        sensitive: false,
        language: null,
        ...(poll === undefined ? {} : { poll })
      })) !== undefined
    }
  })

/** Ends the poll now. */
const end = (id: PostId) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`UPDATE polls SET expires_at = now() WHERE post_id = ${id}`)

const endings = (who: AccountRow) =>
  Effect.flatMap(
    NotificationStore,
    (store) =>
      Effect.map(
        store.page(
          who.id,
          { kinds, from: undefined, includeFiltered: false },
          { before: undefined, after: undefined, limit: 80 }
        ),
        (rows) => rows.filter((row) => row.kind === "poll").map((row) => row.object)
      )
  )

layer(Database.layer, { excludeTestServices: true })("polls", (it) => {
  it.effect("count each vote once, and refuse votes that are not allowed", () =>
    Effect.gen(function*() {
      const [ann, bob, cat, dan] = yield* people(4)
      const { id, poll } = yield* post(ann!, { poll: draft() })
      assert.deepStrictEqual(poll, yield* pollOf(id))
      assert.deepStrictEqual([poll?.votes, poll?.voters], [[0, 0, 0], 0])
      assert.deepStrictEqual(
        [yield* vote(bob!, id, 2), yield* vote(bob!, id, 1), yield* vote(bob!, id, 2)],
        ["Counted", "Voted", "Voted"]
      )
      assert.deepStrictEqual(
        yield* Effect.forEach([0, -1, 3, 8], (choices) => vote(cat!, id, choices)),
        Array(4).fill("NoChoice")
      )
      assert.strictEqual(yield* vote(ann!, id, 1), "Own")
      yield* (yield* SqlClient.SqlClient)`
        INSERT INTO blocks (account, target, account_no, target_no) SELECT a.id, b.id, a.no, b.no FROM accounts a, accounts b WHERE a.id = ${
          ann!.id
        } AND b.id = ${dan!.id}`
      assert.strictEqual(yield* vote(dan!, id, 1), "NotFound")
      assert.strictEqual(yield* vote(cat!, (yield* post(ann!)).id, 1), "NotFound")
      assert.deepStrictEqual(yield* totals(id), [[0, 1, 0], 1])
      yield* end(id)
      assert.strictEqual(yield* vote(cat!, id, 1), "Expired")

      const many = yield* post(ann!, { poll: draft({ multiple: true }) })
      const results = [
        yield* vote(bob!, many.id, 5),
        yield* vote(bob!, many.id, 6),
        yield* vote(bob!, many.id, 2),
        yield* vote(cat!, many.id, 7)
      ]
      assert.deepStrictEqual(results, ["Counted", "Voted", "Counted", "Counted"])
      assert.deepStrictEqual(yield* totals(many.id), [[2, 2, 2], 2])
      const { votes } = yield* PollStore
      const pairs = [bob!, dan!].map(({ id: account }) => ({ account, postId: many.id }))
      assert.deepStrictEqual(yield* votes(pairs), [{ ...pairs[0]!, choices: 7 }])
    }))

  it.effect(`stay exact while many vote, several times at once, and edits reset the votes (seed ${seed})`, () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      const { vote: voteAll, votes } = yield* PollStore
      const [ann, ...crowd] = yield* people(60)
      const polls = yield* Effect.forEach([false, true], (multiple) => post(ann!, { poll: draft({ multiple }) }))
      const batch = () =>
        Array.from({ length: 80 }, () => ({
          account: random.pick(crowd).id,
          postId: random.pick(polls).id,
          choices: 1 << random.int(3)
        }))
      const edits = Array.from(
        { length: 6 },
        (_, n) => edit(polls[n % 2]!.id, draft({ multiple: n % 2 === 1, options: ["a", "b", `c ${n}`] }))
      )
      const batches = Array.from({ length: 24 }, batch)
      yield* Effect.all([...batches.map((one, i) => Effect.delay(voteAll(one), i % 8)), ...edits], { concurrency: 8 })
      yield* voteAll(batch())
      for (const { id } of polls) {
        const counted = yield* votes(crowd.map(({ id: account }) => ({ account, postId: id })))
        const expected = [0, 1, 2].map((place) =>
          counted.filter(({ choices }) => (choices & (1 << place)) !== 0).length
        )
        assert.deepStrictEqual(yield* totals(id), [expected, counted.length])
        assert.isAbove(counted.length, 0)
      }
    }))

  it.effect("lose their votes if an edit changes the options, but not if it changes the end; the history keeps the options", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const [ann, bob] = yield* people(2)
      const { id } = yield* post(ann!, { poll: draft() })
      yield* vote(bob!, id, 1)
      yield* edit(id, undefined)
      yield* edit(id, draft({ seconds: 7_200, hideTotals: true }))
      assert.deepStrictEqual(yield* totals(id), [[1, 0, 0], 1])
      yield* edit(id, draft({ options: ["yes", "no"] }))
      assert.deepStrictEqual(yield* totals(id), [[0, 0], 0])
      assert.strictEqual(yield* vote(bob!, id, 2), "Counted")
      yield* edit(id, null)
      assert.isUndefined(yield* pollOf(id))
      assert.strictEqual(yield* vote(bob!, id, 1), "NotFound")
      yield* edit(id, draft({ options: ["yes", "no"] }))
      assert.deepStrictEqual([yield* totals(id), yield* vote(bob!, id, 1)], [[[0, 0], 0], "Counted"])
      const colours = ["red", "green", "blue"]
      assert.deepStrictEqual((yield* posts.history(id)).map(({ poll }) => poll), [
        colours,
        colours,
        colours,
        ["yes", "no"],
        null,
        ["yes", "no"]
      ])
    }))

  it.effect("notify the author and all voters once when they end, even if several processes do it", () =>
    Effect.gen(function*() {
      const { notifyEnded, vote: voteAll } = yield* PollStore
      const [ann, bob, ...crowd] = yield* people(1_100)
      const [{ id }, running] = [yield* post(ann!, { poll: draft() }), yield* post(ann!, { poll: draft() })]
      for (let at = 0; at < crowd.length; at += 500) {
        yield* voteAll(
          crowd.slice(at, at + 500).flatMap((
            { id: account }
          ) => [{ account, postId: id, choices: 1 }, { account, postId: running.id, choices: 1 }])
        )
      }
      yield* end(id)
      const all = Effect.repeat(notifyEnded, { while: (count) => count > 0 })
      yield* Effect.all([all, all, all], { concurrency: 3 })
      yield* all
      const [row] = yield* (yield* SqlClient.SqlClient)<{ people: bigint; rows: bigint }>`
        SELECT count(DISTINCT account) AS people, count(*) AS rows FROM notifications WHERE object = ${id}`
      assert.deepStrictEqual([Number(row!.people), Number(row!.rows)], [crowd.length + 1, crowd.length + 1])
      assert.deepStrictEqual(
        [yield* endings(ann!), yield* endings(crowd.at(-1)!), yield* endings(bob!)],
        [[id], [id], []]
      )
    }))

  it.effect("lose the votes of deleted accounts, and go some time after their post", () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, cat] = yield* people(3)
      const { id } = yield* post(ann!, { poll: draft({ multiple: true }) })
      yield* vote(bob!, id, 5)
      yield* vote(cat!, id, 1)
      yield* Effect.flatMap(AccountStore, (accounts) => accounts.remove(bob!.id))
      assert.deepStrictEqual(yield* totals(id), [[1, 0, 0], 1])
      const deleted = yield* Effect.flatMap(PostStore, (posts) => posts.remove(id))
      assert.deepStrictEqual(deleted?.post.poll?.options, ["red", "green", "blue"], "the author may draft it again")
      yield* sweep({ notificationDays: 100 })
      const left = Effect.map(
        sql`SELECT FROM polls WHERE post_id = ${id} UNION ALL SELECT FROM poll_votes WHERE post_id = ${id}`,
        (rows) => rows.length
      )
      assert.strictEqual(yield* left, 2)
      yield* sql`UPDATE posts SET deleted_at = now() - interval '2 hours' WHERE id = ${id}`
      yield* sweep({ notificationDays: 100 })
      assert.strictEqual(yield* left, 0)
    }))
})
