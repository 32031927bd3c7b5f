/** The order of replies, and pages of long threads. */
import { assert, it } from "@effect/vitest"
import * as Replies from "@rookery/domain/posts/Replies"
import * as Metrics from "@rookery/observe/Metrics"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect } from "effect"
import { loneReadersMax } from "../../../src/features/posts/threads/SharedReads.ts"
import { type Client, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"

const idsOf = (posts) => posts.map(({ id }) => id)

const setUp = Effect.fnUntraced(function*(client: Client) {
  const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
  const root = yield* client.post(ann, "root")
  /** Follows the links to the end. `meanwhile` runs after the first page. */
  const pages = Effect.fnUntraced(
    function*(viewer: Someone | undefined, query = "", id = root.id, meanwhile = Effect.void) {
      const bodies = []
      for (let path: string | undefined = `/api/v1/statuses/${id}/context?${query}`; path !== undefined;) {
        const { body, headers } = yield* client.call("GET", path, viewer && { token: viewer.token })
        if (bodies.push(body) === 1) yield* meanwhile
        path = /(\/api\/[^>]+)>; rel="next"/.exec(headers.get("link") ?? "")?.[1]
      }
      return bodies
    }
  )
  return {
    ann,
    bob,
    cat,
    root,
    pages,
    replies: (viewer: Someone | undefined, query = "") =>
      Effect.map(pages(viewer, query), (all) => all.map(({ descendants }) => idsOf(descendants))),
    reply: (by: Someone, to: { id: string }, more = {}) => client.post(by, "reply", { in_reply_to_id: to.id, ...more })
  }
})

it.live("replies come depth first below the author's thread, in pages of any size, also below hidden ones", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { ann, bob, cat, pages, replies, reply, root } = yield* setUp(client)
      const a = yield* reply(bob, root)
      const own = yield* reply(ann, root)
      const b = yield* reply(cat, root)
      const toOwn = yield* reply(bob, own)
      const toA = yield* reply(ann, a)
      const moreOwn = yield* reply(ann, own)
      const toB = yield* reply(bob, b)
      const expected = idsOf([own, moreOwn, a, toA, toOwn, b, toB])
      const ancestorQueries = Metrics.postgresOperations.at("PostStore.ancestors")
      const before = ancestorQueries.value
      assert.deepStrictEqual(yield* replies(ann), [expected])
      assert.strictEqual(ancestorQueries.value, before, "a post that replies to none has no ancestors to look for")
      for (const size of [1, 2, 3]) assert.deepStrictEqual((yield* replies(ann, `page_size=${size}`)).flat(), expected)
      assert.deepStrictEqual(idsOf((yield* pages(ann, "", toA.id))[0].ancestors), idsOf([root, a]))
      assert.strictEqual(ancestorQueries.value, before + 1)

      yield* client.ok("DELETE", `/api/v1/statuses/${a.id}`, { token: bob.token })
      yield* client.ok("POST", `/api/v1/accounts/${cat.id}/block`, { token: ann.token })
      assert.deepStrictEqual(yield* replies(ann, "page_size=3"), [idsOf([own, moreOwn, toA]), idsOf([toOwn, toB])])
      for (const cursor of ["x", "1-", "1-2-3", "0.", "0.AAAA", `0.${"_".repeat(32)}`, "99999999999999999999"]) {
        const { body, status } = yield* client.call("GET", `/api/v1/statuses/${root.id}/context?cursor=${cursor}`)
        assert.deepStrictEqual([status, body.error.includes("cursor")], [422, true], cursor)
      }
    })
  ))

it.live(
  "members get a thread of 205 whole, and everybody can page through a longer one",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { ann, bob, cat, pages, replies, reply, root } = yield* setUp(client)
        const first = yield* ManyReplies.insert({ by: bob.id, to: root.id, count: 205 })
        assert.deepStrictEqual(yield* replies(ann), [first])
        assert.deepStrictEqual(yield* replies(undefined, "page_size=1000"), [first.slice(0, 200), first.slice(200)])

        const more = yield* ManyReplies.insert({ by: cat.id, to: root.id, count: Replies.readMax })
        const [own, last] = [yield* reply(ann, root), yield* reply(bob, root)]
        const all = yield* pages(ann)
        assert.deepStrictEqual(all.flatMap(({ descendants }) => idsOf(descendants)), [
          own.id,
          ...first,
          ...more,
          last.id
        ])
        for (const page of all) assert.isBelow(JSON.stringify(page).length, 2.1 * 1024 * 1024)
        assert.isFalse(all.some(({ truncated }) => truncated))
        // Hidden replies take no place.
        yield* client.ok("POST", `/api/v1/accounts/${cat.id}/mute`, { token: ann.token })
        assert.deepStrictEqual(yield* replies(ann), [[own.id, ...first, last.id]])
      })
    ),
  180_000
)

it.live(
  "a chain that is too deep for one read says so, and goes on at its last reply",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { ann, bob, cat, pages, reply, root } = yield* setUp(client)
        const chain = yield* ManyReplies.insert({ by: bob.id, to: root.id, count: Replies.readMax + 2, isChain: true })
        const beside = yield* reply(cat, root)
        const all = yield* pages(ann)
        const shown = chain.slice(0, Replies.readMax)
        assert.deepStrictEqual(all.flatMap(({ descendants }) => idsOf(descendants)), [...shown, beside.id])
        assert.isTrue(all[0].truncated)
        assert.deepStrictEqual(idsOf((yield* pages(ann, "", shown.at(-1)))[0].descendants), chain.slice(-2))
      })
    ),
  180_000
)

it.live(
  "order=top begins with chosen replies, and visits each once while the thread changes (I7)",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { ann, bob, cat, pages, replies, reply, root } = yield* setUp(client)
        const [dan, eve] = [yield* client.signUp("dan"), yield* client.signUp("eve")]
        const act = ({ token }, path, method = "POST") => client.ok(method, `/api/${path}`, { token })
        const like = (id, fans) => Effect.forEach(fans, (fan) => act(fan, `v1/statuses/${id}/favourite`))
        const early = yield* ManyReplies.insert({ by: bob.id, to: root.id, count: 150 })
        const [liked, friend, asked, mine, own] = yield* Effect.forEach(
          [eve, dan, bob, cat, ann],
          (by) => reply(by, root)
        )
        const aside = yield* ManyReplies.insert({ by: bob.id, to: asked.id, count: 140 })
        const answer = yield* reply(ann, asked)
        // Others must not learn of it from the order.
        yield* reply(ann, { id: early[9] }, { visibility: "direct" })
        yield* act(cat, `v1/accounts/${dan.id}/follow`)
        yield* like(liked.id, [ann, bob, cat, dan])
        yield* like(early[1], [dan])

        const rest = [early[1], early[0], ...early.slice(2)]
        const expected = [...idsOf([own, mine, asked, answer, friend, liked]), ...rest, ...aside]
        for (const size of [4, 60, 4_096]) {
          assert.deepStrictEqual((yield* replies(cat, `order=top&page_size=${size}`)).flat(), expected)
        }
        assert.deepStrictEqual(
          (yield* replies(undefined, "order=top")).flat(),
          [...idsOf([own, asked, answer, liked]), ...rest, friend.id, ...aside, mine.id]
        )
        assert.deepStrictEqual(
          (yield* replies(cat, "order=top&alternate=true&page_size=60")).flat(),
          [...idsOf([own, mine, asked, answer, liked, friend]), ...rest, ...aside]
        )
        assert.deepStrictEqual((yield* replies(cat))[0].slice(0, 3), [own.id, early[0], early[1]])

        const changed = yield* pages(
          cat,
          "order=top&page_size=3",
          root.id,
          Effect.all([
            like(early[140], [ann, bob, cat, dan, eve]),
            act(cat, `v1/statuses/${mine.id}`, "DELETE"),
            act(ann, `x/statuses/${asked.id}/hidden`, "PUT")
          ])
        )
        assert.deepStrictEqual(changed.flatMap(({ descendants }) => idsOf(descendants)), [
          ...idsOf([own, mine, asked, friend, liked]),
          ...rest
        ])
        yield* act(eve, `v1/accounts/${cat.id}/block`)
        assert.sameMembers((yield* replies(cat, "order=top")).flat(), [own.id, friend.id, ...early])

        const { headers } = yield* client.call("GET", `/api/v1/statuses/${root.id}/context?order=top&page_size=1`)
        for (const query of ["order=best", headers.get("link").split("?")[1].split(">")[0]]) {
          assert.strictEqual(
            (yield* client.call("GET", `/api/v1/statuses/${own.id}/context?${query}`)).status,
            422,
            query
          )
        }
      })
    ),
  120_000
)

it.live(
  "a crowd shares the ids of a thread, but not what is deleted, hidden or one's own (I3, I4, I6, I7)",
  () =>
    withFronts(2, ([client, other]) =>
      Effect.gen(function*() {
        const { ann, bob, cat, reply, root } = yield* setUp(client)
        const dan = yield* client.signUp("dan")
        const [first, doomed, rude, hidden] = yield* Effect.forEach([bob, bob, dan, bob], (by) => reply(by, root))
        const many = yield* ManyReplies.insert({ by: bob.id, to: root.id, count: 150 })
        const read = (query = "") =>
          Effect.map(
            other.ok("GET", `/api/v1/statuses/${root.id}/context?page_size=4&${query}`, { token: cat.token }),
            ({ descendants }) => idsOf(descendants)
          )
        const crowd = (count, query?) => Effect.replicateEffect(read(query), count, { concurrency: 4 })
        yield* read()
        const loads = ["branches", "topReplies"].map((name) => Metrics.postgresOperations.at(`PostStore.${name}`))
        const before = loads.map(({ value }) => value)
        yield* crowd(100, "order=top")
        loads.forEach(({ value }, i) => assert.isBelow(value - before[i], 20))

        const unseen = yield* reply(bob, first)
        const mine = yield* reply(cat, unseen)
        assert.deepStrictEqual(yield* read(), idsOf([first, unseen, mine, doomed]))

        const later = `cursor=${first.id}`
        yield* crowd(loneReadersMax + 1, later)
        const newest = yield* reply(bob, first)
        assert.deepStrictEqual(yield* read(`${later}-${newest.id}`), [...idsOf([doomed, rude, hidden]), many[0]])

        yield* client.ok("DELETE", `/api/v1/statuses/${doomed.id}`, { token: bob.token })
        yield* client.ok("POST", `/api/v1/accounts/${dan.id}/block`, { token: cat.token })
        yield* client.ok("PUT", `/api/x/statuses/${hidden.id}/hidden`, { token: ann.token })
        const left = (yield* read(`${later}-${mine.id}`)).filter((id) => id !== newest.id)
        assert.deepStrictEqual(left.slice(0, 3), many.slice(0, 3))
      })),
  120_000
)
