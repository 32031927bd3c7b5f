/** Tests filters: both versions of the API, and what they hide or mark in pages, streams and notifications. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Oracle from "@rookery/testkit/Oracle"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Streams from "../../fixtures/Streams.ts"

const ids = (list: ReadonlyArray<{ readonly id: string }>): Array<string> => list.map(({ id }) => id)

const valid = (entity: string, value: unknown): void => assert.deepStrictEqual(problems(entity, value), [])

/** Sends requests as one person. */
const as = (client: Client, { token }: Someone) => ({
  get: (path: string) => client.ok("GET", path, { token }),
  post: (path: string, json?: unknown) => client.ok("POST", path, { token, json }),
  put: (path: string, json: unknown) => client.ok("PUT", path, { token, json }),
  remove: (path: string) => client.ok("DELETE", path, { token }),
  statusOf: (method: string, path: string, json?: unknown) =>
    Effect.map(client.call(method, path, { token, json }), ({ status }) => status)
})

type Person = ReturnType<typeof as>

/** Creates a filter with one keyword. */
const filter = (me: Person, keyword: string, more: object = {}) =>
  me.post("/api/v2/filters", {
    title: keyword,
    context: ["home"],
    filter_action: "hide",
    keywords_attributes: [{ keyword }],
    ...more
  })

const newVersion = (ann: Person, bob: Person, postId: string) =>
  Effect.gen(function*() {
    const made = yield* filter(ann, "tea", {
      context: ["public", "home"],
      filter_action: "warn",
      expires_in: "3600",
      keywords_attributes: [{ keyword: "tea", whole_word: "1" }, { keyword: "milk", whole_word: false }]
    })
    valid("Filter", made)
    assert.deepStrictEqual(
      [made.context, made.filter_action, made.keywords.length, made.statuses],
      [["home", "public"], "warn", 2, []]
    )
    assert.closeTo(Date.parse(made.expires_at), Date.now() + 3_600_000, 60_000)
    const path = `/api/v2/filters/${made.id}`
    const [tea, milk] = made.keywords
    const changed = yield* ann.put(path, {
      title: "drinks",
      expires_in: "",
      keywords_attributes: [
        { id: tea.id, keyword: "green tea" },
        { id: milk.id, _destroy: true },
        { keyword: "coffee" }
      ]
    })
    assert.deepStrictEqual(
      [changed.title, changed.context, changed.expires_at, changed.keywords[0]],
      ["drinks", made.context, null, { ...tea, keyword: "green tea" }]
    )
    assert.deepStrictEqual(changed.keywords[1], { id: changed.keywords[1].id, keyword: "coffee", whole_word: true })
    assert.deepStrictEqual(yield* ann.get("/api/v2/filters"), [changed])

    const added = yield* ann.post(`${path}/keywords`, { keyword: "cocoa", whole_word: false })
    valid("FilterKeyword", added)
    assert.deepStrictEqual(yield* ann.put(`/api/v2/filters/keywords/${added.id}`, { keyword: "cacao" }), {
      ...added,
      keyword: "cacao"
    })
    assert.deepStrictEqual(
      (yield* ann.get(`${path}/keywords`)).at(-1),
      yield* ann.get(`/api/v2/filters/keywords/${added.id}`)
    )
    assert.deepStrictEqual(yield* ann.remove(`/api/v2/filters/keywords/${added.id}`), {})

    const post = yield* ann.post(`${path}/statuses`, { status_id: postId })
    valid("FilterStatus", post)
    assert.deepStrictEqual(
      yield* ann.post(`${path}/statuses`, { status_id: postId }),
      post,
      "a post is in a filter once"
    )
    assert.deepStrictEqual(
      [yield* ann.get(`${path}/statuses`), yield* ann.get(`/api/v2/filters/statuses/${post.id}`)],
      [[post], post]
    )
    assert.deepStrictEqual(yield* ann.remove(`/api/v2/filters/statuses/${post.id}`), post)

    const before = yield* ann.get(path)
    const refused: ReadonlyArray<readonly [method: string, path: string, json: unknown, status: number]> = [
      ["POST", "/api/v2/filters", { title: "x" }, 422],
      ["POST", "/api/v2/filters", { title: " ", context: ["home"] }, 422],
      ["POST", "/api/v2/filters", { title: "x", context: ["elsewhere"] }, 422],
      ["PUT", path, { title: "x", context: [] }, 422],
      ["PUT", path, { title: "x", filter_action: "shred" }, 422],
      ["PUT", path, { title: "x", keywords_attributes: [{ keyword: "y" }, { id: tea.id, keyword: "\u200b" }] }, 422],
      ["PUT", path, { title: "x", keywords_attributes: [{ keyword: "y".repeat(513) }] }, 422],
      ["PUT", path, {
        title: "x",
        keywords_attributes: Array.from({ length: 50 }, () => ({ keyword: "y".repeat(500) }))
      }, 422],
      ["PUT", path, { title: "x", keywords_attributes: [{ id: "7", keyword: "y" }] }, 404],
      ["POST", `${path}/statuses`, { status_id: "7" }, 404],
      ["PUT", "/api/v2/filters/7", { title: "x" }, 404]
    ]
    for (const [method, where, json, status] of refused) {
      assert.strictEqual(yield* ann.statusOf(method, where, json), status, JSON.stringify(json).slice(0, 200))
    }
    for (const method of ["GET", "PUT", "DELETE"]) {
      assert.strictEqual(yield* bob.statusOf(method, path), 404, "filters are private")
    }
    assert.deepStrictEqual(yield* ann.get(path), before, "a refused change changes nothing")
    assert.deepStrictEqual([yield* ann.remove(path), yield* ann.get("/api/v2/filters")], [{}, []])
  })

const oldVersion = (ann: Person) =>
  Effect.gen(function*() {
    const made = yield* ann.post("/api/v1/filters", { phrase: "tea", context: ["home"], irreversible: true })
    valid("V1Filter", made)
    assert.deepStrictEqual([made.irreversible, made.whole_word, made.expires_at], [true, false, null])
    const path = `/api/v1/filters/${made.id}`
    const changed = yield* ann.put(path, { phrase: "milk", context: ["home", "thread"], whole_word: true })
    assert.deepStrictEqual(changed, { ...made, phrase: "milk", context: ["home", "thread"], whole_word: true })
    assert.deepStrictEqual([yield* ann.get(path), yield* ann.get("/api/v1/filters")], [changed, [changed]])
    const [whole] = yield* ann.get("/api/v2/filters")
    assert.deepStrictEqual(
      [whole.title, whole.filter_action, whole.keywords],
      ["milk", "hide", [{ id: made.id, keyword: "milk", whole_word: true }]]
    )
    const other = yield* ann.post(`/api/v2/filters/${whole.id}/keywords`, { keyword: "coffee" })
    assert.strictEqual(
      yield* ann.statusOf("PUT", path, { phrase: "tea", context: ["home"] }),
      422,
      "this would change the other keyword too"
    )
    assert.strictEqual((yield* ann.put(path, { phrase: "tea" })).phrase, "tea")
    assert.deepStrictEqual(yield* ann.remove(path), {})
    assert.strictEqual((yield* ann.get("/api/v2/filters")).length, 1)
    yield* ann.remove(`/api/v1/filters/${other.id}`)
    assert.deepStrictEqual(yield* ann.get("/api/v2/filters"), [], "no empty filter stays behind")
  })

/** For each filter context, the lists of posts in which it hides posts. */
const places = (postId: string, authorId: string) => ({
  home: ["/api/v1/timelines/home"],
  public: ["/api/v1/timelines/public", "/api/v1/timelines/tag/t"],
  account: [`/api/v1/accounts/${authorId}/statuses`],
  thread: [`/api/v1/statuses/${postId}/context`],
  notifications: ["/api/v1/notifications", "/api/v2/notifications"]
})

const contexts = (client: Client, ann: Someone, bob: Someone) =>
  Effect.gen(function*() {
    const me = as(client, ann)
    const root = yield* client.post(ann, "root #t")
    const hidden = yield* client.post(bob, "@ann I like Kraków #t", { in_reply_to_id: root.id })
    yield* client.post(bob, "Kraków again #t")
    yield* eventually(me.get("/api/v1/notifications"), (list) => list.length > 0)
    const all = places(root.id, bob.id)
    const isIn = (path: string) => Effect.map(me.get(path), (body) => JSON.stringify(body).includes("Kraków"))
    for (const [context, paths] of Object.entries(all)) {
      for (const path of paths) assert.isTrue(yield* isIn(path), path)
      const { id } = yield* filter(me, "krakow", { context: [context] })
      for (const [other, others] of Object.entries(all)) {
        for (const path of others) {
          assert.strictEqual(yield* isIn(path), other !== context, `${path} with a filter for ${context}`)
        }
      }
      const status = yield* me.get(`/api/v1/statuses/${hidden.id}`)
      valid("Status", status)
      assert.deepStrictEqual(status.filtered.map((result: { filter: { id: string } }) => result.filter.id), [id])
      assert.deepStrictEqual(
        [status.filtered[0].keyword_matches, status.filtered[0].status_matches],
        [["krakow"], null]
      )
      yield* me.remove(`/api/v2/filters/${id}`)
    }
    return hidden
  })

const marks = (client: Client, ann: Someone, bob: Someone, postId: string) =>
  Effect.gen(function*() {
    const [me, other] = [as(client, ann), as(client, bob)]
    const own = yield* client.post(ann, "my own coffee")
    const repost = yield* other.post(`/api/v1/statuses/${own.id}/reblog`)
    const made = yield* filter(me, "coffee", { filter_action: "warn" })
    yield* me.post(`/api/v2/filters/${made.id}/statuses`, { status_id: postId })
    const named = yield* me.get(`/api/v1/statuses/${postId}`)
    assert.deepStrictEqual([named.filtered[0].keyword_matches, named.filtered[0].status_matches], [null, [postId]])
    assert.deepStrictEqual(
      [
        (yield* me.get(`/api/v1/statuses/${repost.id}`)).reblog.filtered,
        (yield* me.get(`/api/v1/statuses/${own.id}`)).filtered
      ],
      [[], []],
      "own posts are never filtered"
    )
    const coffee = yield* client.post(bob, "more ☕ coffee, with a picture of 東京")
    const boost = yield* me.post(`/api/v1/statuses/${coffee.id}/reblog`)
    assert.deepStrictEqual(
      [boost.filtered[0].keyword_matches, boost.reblog.filtered[0].keyword_matches, boost.reblog.reblogged],
      [["coffee"], ["coffee"], true]
    )
    assert.deepStrictEqual((yield* other.get(`/api/v1/statuses/${coffee.id}`)).filtered, [], "others do not see it")
    yield* me.put(`/api/v2/filters/${made.id}`, { expires_in: 0 })
    assert.deepStrictEqual(
      (yield* me.get(`/api/v1/statuses/${coffee.id}`)).filtered,
      [],
      "an expired filter matches nothing"
    )
    yield* me.remove(`/api/v2/filters/${made.id}`)
  })

const streams = (client: Client, ann: Someone, bob: Someone) =>
  Effect.gen(function*() {
    const me = as(client, ann)
    const socket = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ann.token })
    const sse = yield* Streams.serverSent(client.base, "/api/v1/streaming/user", ann.token)
    const open = yield* Streams.socket(client.base, "/api/v1/streaming?stream=public", { token: ann.token })
    const hiding = yield* filter(me, "spoiler", { context: ["home", "notifications"] })
    const warning = yield* filter(me, "careful", { filter_action: "warn" })
    assert.deepStrictEqual(
      (yield* Streams.events(socket, "filters_changed", 2))[0],
      { stream: ["user"], event: "filters_changed" } as never
    )
    yield* Streams.events(sse, "filters_changed", 2)
    const hidden = yield* client.post(bob, "@ann a spoiler")
    const warned = yield* client.post(bob, "@ann careful")
    const seen = yield* eventually(
      Effect.sync(() => socket.received.filter(({ event }) => event === "update" || event === "notification")),
      (found) => found.length >= 2
    )
    const shown = seen.map(({ event, payload }) =>
      event === "update" ? JSON.parse(payload) : JSON.parse(payload).status
    )
    assert.deepStrictEqual(shown.map(({ filtered, id }) => [id, filtered[0].filter.id]), [
      [warned.id, warning.id],
      [warned.id, warning.id]
    ])
    const listed = yield* Streams.events(open, "update", 2)
    assert.deepStrictEqual(listed.map(({ payload }) => JSON.parse(payload).id), [hidden.id, warned.id])
    // The client may already show the post. So it gets the edit, and hides the post itself.
    yield* client.ok("PUT", `/api/v1/statuses/${warned.id}`, { token: bob.token, json: { status: "a spoiler now" } })
    const [edit] = yield* Streams.events(socket, "status.update", 1)
    assert.strictEqual(JSON.parse(edit!.payload).filtered[0].filter.id, hiding.id)
    for (const { id } of [hiding, warning]) yield* me.remove(`/api/v2/filters/${id}`)
  })

/** Both lists of notifications skip hidden ones until a page is full. */
const notifications = (client: Client, ann: Someone, bob: Someone) =>
  Effect.gen(function*() {
    const me = as(client, ann)
    const texts = ["one", "two", "noise", "three", "noise", "noise"]
    const posts: Array<string> = []
    for (const text of texts) posts.push((yield* client.post(bob, `@ann ${text}`)).id)
    yield* eventually(me.get("/api/v1/notifications"), (list) => list[0].status.id === posts.at(-1))
    const { id } = yield* filter(me, "noise", { context: ["notifications"] })
    const expected = [posts[3]!, posts[1]!]
    assert.deepStrictEqual(
      (yield* me.get("/api/v1/notifications?limit=2")).map(({ status }: { status: { id: string } }) => status.id),
      expected
    )
    const grouped = yield* client.call("GET", "/api/v2/notifications?limit=2", { token: ann.token })
    assert.deepStrictEqual(
      grouped.body.notification_groups.map((group: { status_id: string }) => group.status_id),
      expected
    )
    const next = /max_id=([0-9]+)/.exec(grouped.headers.get("link") ?? "")?.[1]
    const [after] = (yield* me.get(`/api/v2/notifications?limit=1&max_id=${next}`)).notification_groups
    assert.strictEqual(after.status_id, posts[0])
    const upwards = yield* me.get(`/api/v2/notifications?limit=2&min_id=${after.page_min_id}`)
    assert.deepStrictEqual(upwards.notification_groups.map((group: { status_id: string }) => group.status_id), expected)
    yield* me.remove(`/api/v2/filters/${id}`)
  })

describe("filters", () => {
  it.live(
    "can be changed through both versions of the API, and apply to every page, stream and notification",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
          yield* as(client, ann).post(`/api/v1/accounts/${bob.id}/follow`)
          const post = yield* client.post(bob, "hello")
          yield* newVersion(as(client, ann), as(client, bob), post.id)
          yield* oldVersion(as(client, ann))
          const { id } = yield* contexts(client, ann, bob)
          yield* marks(client, ann, bob, id)
          yield* notifications(client, ann, bob)
          yield* streams(client, ann, bob)
        }).pipe(Effect.scoped)
      ),
    120_000
  )

  const seed = inject("oracleSeed")
  it.live(
    `leave full pages of home, as the reference model says (seed ${seed})`,
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const random = Seeded.make(seed)
          const oracle = Oracle.make()
          const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
          const [reader, author] = [BigInt(ann.id), BigInt(bob.id)]
          const me = as(client, ann)
          for (const id of [reader, author]) Oracle.addAccount(oracle, id)
          yield* me.post(`/api/v1/accounts/${bob.id}/follow`)
          Oracle.setFollow(oracle, reader, author, true)
          const words = ["one", "two", "three", "four"]
          const drafts = Array.from({ length: 160 }, () => ({
            by: random.chance(0.1) ? ann : bob,
            text: `${random.pick(words)} ${random.pick(words)}`
          }))
          yield* Effect.forEach(
            drafts,
            ({ by, text }) =>
              Effect.map(
                client.post(by, text),
                ({ id }) =>
                  Oracle.publish(oracle, {
                    id: BigInt(id),
                    author: BigInt(by.id),
                    visibility: "public",
                    replyTo: null,
                    repostOf: null,
                    text
                  })
              ),
            { concurrency: 8 }
          )
          yield* eventually(me.get("/api/v1/timelines/home?limit=40&min_id=1"), (list) => list.length === 40)
          for (const hidden of [[], ["one"], ["one", "two", "three"], words]) {
            oracle.hiddenWords.set(reader, new Set(hidden))
            const made = yield* Effect.forEach(hidden, (word) => filter(me, word))
            const timeline = Oracle.home(oracle, reader)
            for (let read = 0; read < 8; read++) {
              const [limit, at] = [1 + random.int(40), random.pick([...oracle.posts.keys()])]
              const bound = random.pick(["max_id", "min_id", "since_id"])
              const query = {
                limit,
                maxId: bound === "max_id" ? at : undefined,
                minId: bound === "min_id" ? at : 0n,
                sinceId: bound === "since_id" ? at : 0n
              }
              const page = yield* me.get(`/api/v1/timelines/home?limit=${limit}&${bound}=${at}`)
              assert.deepStrictEqual(
                ids(page),
                Oracle.page(timeline, query).map(String),
                `seed ${seed}: ${hidden.join()} hidden, ${bound}=${at}, limit=${limit}`
              )
            }
            for (const { id } of made) yield* me.remove(`/api/v2/filters/${id}`)
          }
        }), { auditsCaches: true }),
    120_000
  )

  it.live("hide no message of a chat, and a featured hashtag only where they say", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = yield* Effect.forEach(["ann", "bob"], (name) => client.signUp(name))
        const [me, other] = [as(client, ann), as(client, bob)]
        yield* me.post(`/api/v1/accounts/${bob.id}/follow`)
        yield* other.post("/api/v1/featured_tags", { name: "tea" })
        const { id } = yield* client.post(bob, "@ann tea?", { visibility: "direct" })
        yield* eventually(me.get("/api/v1/timelines/direct"), (list) => list.length === 1)
        const featured = `/api/v1/accounts/${bob.id}/featured_tags`
        yield* filter(me, "tea", { context: ["public"] })
        for (const path of ["v1/timelines/direct", `x/conversations/statuses?account_ids[]=${bob.id}`]) {
          assert.deepStrictEqual(ids(yield* me.get(`/api/${path}`)), [id])
        }
        assert.lengthOf(yield* me.get(featured), 1)
        for (const one of [me, other]) yield* filter(one, "tea", { context: ["account"] })
        assert.lengthOf(yield* me.get(featured), 0)
        assert.lengthOf(yield* other.get(featured), 1)
      })
    ))
})
