/** Tests that pages show what their viewer did with each post, on every front and without a query. */
import { assert, describe, inject, it } from "@effect/vitest"
import { Bus, BusError } from "@rookery/bus/Bus"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Invalidations from "../../src/cache/Invalidations.ts"
import * as Interactions from "../../src/read/Interactions.ts"
import { counterOf } from "../fixtures/CounterOf.ts"
import { type Client, type Someone, withFront, withFronts } from "../fixtures/FrontFixture.ts"

const queries = () =>
  ["PostStore.viewerStates", "PostStore.recentInteractions", "PollStore.votes"]
    .reduce((sum, name) => sum + counterOf(`rookery_postgres_operations_total{operation="${name}"}`), 0)

const actions = { favourite: "favourited", reblog: "reblogged", bookmark: "bookmarked" } as const

/** Ann has three posts, and Cyd likes them all. So none of them is known to be without interactions. */
const start = Effect.fnUntraced(function*(client: Client) {
  const [ann, bob, cyd] = yield* Effect.forEach(["ann", "bob", "cyd"], client.signUp)
  const ids: Array<string> = []
  for (const text of ["one", "two", "three"]) {
    const { id } = yield* client.post(ann!, text)
    yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token: cyd!.token })
    ids.push(id)
  }
  /** Returns what the page of Ann's posts says that `viewer` did. */
  const doneOn = (front: Client, viewer: Someone = bob!) =>
    Effect.map(
      front.ok("GET", `/api/v1/accounts/${ann!.id}/statuses`, { token: viewer.token }),
      (page: Array<Record<string, unknown>>) =>
        page.flatMap((status) =>
          Object.entries(actions).flatMap(([action, key]) => status[key] ? [`${String(status["id"])}/${action}`] : [])
        ).sort()
    )
  return { ann: ann!, bob: bob!, cyd: cyd!, doneOn, ids }
})

describe("the viewer state of a page", () => {
  const seed = inject("oracleSeed")
  it.live(`follows likes, reposts and bookmarks at once on both fronts, and then needs no query (seed ${seed})`, () =>
    withFronts(2, (fronts) =>
      Effect.gen(function*() {
        const { bob, doneOn, ids } = yield* start(fronts[0]!)
        const random = Seeded.make(seed)
        const done = new Set<string>()
        for (let step = 0; step < 30; step++) {
          const [id, action] = [random.pick(ids), random.pick(Object.keys(actions))]
          const isUndone = done.delete(`${id}/${action}`)
          if (!isUndone) done.add(`${id}/${action}`)
          const path = `/api/v1/statuses/${id}/${isUndone ? "un" : ""}${action}`
          yield* random.pick(fronts).ok("POST", path, { token: bob.token })
          for (const front of fronts) assert.deepStrictEqual(yield* doneOn(front), [...done].sort(), path)
        }
        const before = queries()
        for (const front of fronts) assert.deepStrictEqual(yield* doneOn(front), [...done].sort())
        assert.strictEqual(queries(), before)
      }), { auditsCaches: true }))

  it.live("takes new likes without a query, but no emoji and no overtaken message", () =>
    withFronts(2, (fronts) =>
      Effect.gen(function*() {
        const { ann, bob, cyd, doneOn, ids } = yield* start(fronts[0])
        const act = (path, { token } = bob) => fronts[0].ok("POST", `/api/v1/statuses/${path}`, { token })
        const allShow = (expected, viewer = bob) =>
          Effect.forEach(
            fronts,
            (front) => Effect.map(doneOn(front, viewer), (done) => assert.deepEqual(done, expected))
          )
        const likesOf = (...some) => some.map((id) => `${id}/favourite`)
        yield* act(`${ids[1]}/bookmark`)
        yield* Effect.all([allShow([`${ids[1]}/bookmark`]), allShow(likesOf(...ids), cyd)])
        yield* Effect.sleep(Limits.clockSkewMillisMax + 10)

        const before = queries()
        for (const id of [ids[2], ids[0], ids[1], ids[1]]) yield* act(`${id}/favourite`)
        yield* allShow([...likesOf(...ids), `${ids[1]}/bookmark`].sort())
        const single = yield* fronts[1].ok("GET", `/api/v1/statuses/${ids[1]}`, { token: bob.token })
        assert.deepStrictEqual([single.favourited, single.bookmarked, queries()], [true, true, before])

        yield* fronts[0].ok("PUT", `/api/x/statuses/${ids[2]}/reaction`, { token: cyd.token, json: { emoji: "🎉" } })
        const [newest] = yield* fronts[1].ok("GET", `/api/v1/accounts/${ann.id}/statuses`, { token: cyd.token })
        assert.deepStrictEqual(newest.reactions.filter(({ me }) => me).map(({ name }) => name), ["🎉"])

        const since = Date.now()
        yield* act(`${ids[0]}/unfavourite`)
        const remaining = [...likesOf(ids[1], ids[2]), `${ids[1]}/bookmark`].sort()
        yield* allShow(remaining)
        const likes = { since, counts: [null], liked: [ids[0]] }
        yield* Invalidations.announce(
          { bus: yield* Bus },
          { _tag: "PostChanged", postIds: [ids[0]], by: [bob.id], likes }
        )
        yield* allShow(remaining)
      }), { auditsCaches: true }))

  it.live("shows a vote at once on the other front, and needs no query for the polls of others", () =>
    withFronts(2, ([one, other]) =>
      Effect.gen(function*() {
        const { ann, bob, cyd } = yield* start(one!)
        const { poll } = yield* one!.post(ann, "which?", { poll: { options: ["a", "b"], expires_in: 3_600 } })
        const vote = (by: Someone, choice: number) =>
          one!.ok("POST", `/api/v1/polls/${poll.id}/votes`, { token: by.token, json: { choices: [choice] } })
        const ownVotes = Effect.map(
          other!.ok("GET", `/api/v1/accounts/${ann.id}/statuses`, { token: bob.token }),
          ([newest]) => newest.poll.own_votes
        )
        yield* Effect.andThen(vote(cyd, 0), ownVotes)
        const before = queries()
        assert.deepStrictEqual([yield* ownVotes, queries()], [[], before])
        yield* vote(bob, 1)
        assert.deepStrictEqual(yield* ownVotes, [1])
      })))

  it.live("is right for posts that are older than the viewer's newest likes", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { bob, doneOn, ids } = yield* start(client)
        const sql = yield* SqlClient.SqlClient
        for (const id of [ids[0], ids[2]]) {
          yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token: bob.token })
        }
        // The like of the third post is the last one that the cache has room for.
        yield* sql`
          INSERT INTO likes (account, post_id)
          SELECT ${bob.id}::bigint, ${ids[2]}::bigint + n FROM generate_series(1, ${Interactions.postsMax - 1}::int) n`
        assert.deepStrictEqual(yield* doneOn(client), [`${ids[0]}/favourite`, `${ids[2]}/favourite`])
      })
    ))

  it.live("follows a like that a process of an earlier version announces without its account", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { bob, doneOn, ids } = yield* start(client)
        assert.deepStrictEqual(yield* doneOn(client), [])
        yield* (yield* SqlClient.SqlClient)`INSERT INTO likes (account, post_id) VALUES (${bob.id}::bigint, ${
          ids[1]
        }::bigint)`
        yield* Invalidations.announce({ bus: yield* Bus }, { _tag: "PostChanged", postIds: [ids[1]!] })
        assert.deepStrictEqual(yield* doneOn(client), [`${ids[1]}/favourite`])
      })
    ))

  it.live("does not come from the cache while the bus is unavailable", () =>
    withFront(() =>
      Effect.gen(function*() {
        let isAway = false
        const ping = Effect.suspend(() => isAway ? Effect.fail(new BusError({ cause: "away" })) : Effect.void)
        const interactions = yield* Interactions.make(yield* PostStore, { ping })
        assert.isDefined(yield* interactions.of(AccountId.make(1n)))
        isAway = true
        assert.isUndefined(yield* interactions.of(AccountId.make(1n)))
      })
    ))
})
