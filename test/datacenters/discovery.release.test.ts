/** Search, public timelines and trends in sparse datacenters, which must ask each other for them. */
import { assert, describe, it } from "@effect/vitest"
import * as TrendsElsewhere from "@rookery/datacenters/discovery/TrendsElsewhere"
import type { Links } from "@rookery/datacenters/links/DatacenterLinks"
import { SearchStore } from "@rookery/store/search/SearchStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, References } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

type Items = ReadonlyArray<{ readonly id: string }>
type Tag = { readonly name: string; readonly history: ReadonlyArray<{ uses: string; accounts: string }> }

const seed = inject("oracleSeed")
const limits = { searchCacheMillis: 0, tagDaysMillis: 0, trendsCacheMillis: 0 }
const words = ["rook", "crow", "raven", "jay", "nest", "#elm", "#oak"]

const rows = (at: Deployment.Datacenter, query: string) =>
  at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe<Record<string, unknown>>(query)))

const index = (at: Deployment.Datacenter) => at.run(Effect.flatMap(SearchStore, (store) => store.index))

const computeTrends = (at: Deployment.Datacenter) =>
  at.run(Effect.flatMap(
    TrendsElsewhere.refresh(at.running()!.replication),
    (refresh) => refresh(Date.now(), { halfLifeMillis: 3_600_000, accountsMin: 3, everyMillis: 0 })
  ))

const idsOf = (all: Items) => all.map(({ id }) => id)

const becomes = <E>(what: string, read: Effect.Effect<unknown, E>, expected: unknown) =>
  People.until(
    `${what} is ${JSON.stringify(expected)}`,
    read,
    (value) => JSON.stringify(value) === JSON.stringify(expected),
    20
  )

const clientOf = (person: People.Person) => {
  const get = (path: string) => People.call(`${person.frontsUrl}/api${path}`, { token: person.token })
  const json = <A>(path: string) => Effect.map(get(path), (answer) => answer.json as A)
  /** Follows `Link` headers, and returns the ids of each page that has any. */
  const pages = Effect.fnUntraced(function*(path: string, relation = "next", pagesMax = Infinity) {
    const all: Array<ReadonlyArray<string>> = []
    for (let next: string | undefined = path; next !== undefined && all.length < pagesMax;) {
      const { isPartial, json: body, link, status }: Effect.Success<ReturnType<typeof get>> = yield* get(next)
      assert.deepStrictEqual([status, isPartial], [200, false], next)
      const ids = idsOf(Array.isArray(body) ? body : (body as { statuses: Items }).statuses)
      if (ids.length === 0) break
      all.push(ids)
      next = link?.split(", ").find((one) => one.endsWith(`"${relation}"`))?.split("/api")[1]!.split(">")[0]
    }
    return all
  })
  const list = (path: string) => Effect.map(pages(path), (all) => all.flat())
  return { ...People.at(person), ...person, get, json, pages, list }
}
type Client = ReturnType<typeof clientOf>

/** The fronts of east and west are told that they share a site. The test watches and stalls the requests of east's. */
const setUp = Effect.gen(function*() {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed,
    datacenters: 3,
    gossip: { rowMillis: 7 * 86_400_000 }
  })
  const [east, west, south] = all as [Deployment.Datacenter, Deployment.Datacenter, Deployment.Datacenter]
  const { links } = east.running()!.replication
  const watched = { requests: [] as Array<{ to: string; kind: string; at: number }>, silent: "" }
  const ask: Links["Service"]["ask"] = (to, kind, ...rest) =>
    Effect.suspend(() => {
      watched.requests.push({ to, kind, at: performance.now() })
      return to === watched.silent ? Effect.never : links.ask(to, kind, ...rest)
    })
  const atSite = (at: Deployment.Datacenter) => ({
    datacenters: { ...at.running()!.replication.datacenters, cells: [0, 1] }
  })
  const urls = [
    yield* Fronts.serve(east, { limits, topology: { ...atSite(east), links: { ...links, ask } } }),
    yield* Fronts.serve(west, { limits, topology: atSite(west) }),
    yield* Fronts.serve(south, { limits })
  ]
  const isReady = "SELECT count(*)::int AS asked FROM datacenter_levels"
  for (const at of all) yield* becomes(at.name, rows(at, isReady), [{ asked: 2 }])
  const people = yield* Effect.forEach(
    ["ann", "bob", "cat", "dan"],
    (name, i) => Effect.map(People.soon(`${name} signs up`, People.signUp(urls[Math.min(i, 2)]!, name)), clientOf),
    { concurrency: 4 }
  )
  const known = "SELECT count(*)::int AS people FROM accounts WHERE username <> ''"
  for (const at of all) yield* becomes(at.name, rows(at, known), [{ people: 4 }])
  const [ann, bob, cat, dan] = people as [Client, Client, Client, Client]
  return { all, network, east, west, south, watched, atSite, people, ann, bob, cat, dan }
})
type World = Effect.Success<typeof setUp>

interface Written {
  readonly id: string
  readonly author: Client
  readonly words: ReadonlyArray<string>
  readonly visibility: string
  readonly mentioned: Client | undefined
}

/** Returns the posts, newest first. */
const write = Effect.fnUntraced(function*({ people }: World, random: Seeded.Seeded) {
  const all: Array<Written> = []
  for (let i = 0; i < 60; i++) {
    const [author, own] = [random.pick(people), words.filter(() => random.chance(0.4))]
    const visibility = i % 2 === 0 ? "public" : random.pick(["public", "unlisted", "private", "direct"])
    const mentioned = random.chance(0.2) ? random.pick(people) : undefined
    const { id } = yield* author.post(`${i} ${own.join(" ")} ${mentioned ? `@${mentioned.name}` : ""}`, { visibility })
    all.push({ id, author, words: own, visibility, mentioned })
  }
  return all.sort((a, b) => BigInt(a.id) < BigInt(b.id) ? 1 : -1)
})

const chunks = <A>(all: ReadonlyArray<A>, size: number) =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size))

/** What one database would give, for pages from the newest post down or from the oldest up. */
const pagesOf = (posts: Items, limit: number, upwards: boolean) =>
  upwards ? chunks(idsOf(posts).toReversed(), limit).map((page) => page.toReversed()) : chunks(idsOf(posts), limit)

const searches = Effect.fnUntraced(function*(world: World, posts: ReadonlyArray<Written>, random: Seeded.Seeded) {
  const { all, ann, atSite, bob, cat, dan, east, people } = world
  yield* Effect.forEach(all, index)
  const indexed = yield* Effect.forEach(all, (at) => rows(at, "SELECT post_id::text AS id FROM post_search"))
  assert.sameMembers(indexed.flat().map(({ id }) => id), idsOf(posts))

  const follows = (viewer: Client, author: Client) =>
    (viewer === ann && author === cat) || (viewer === dan && author === bob)
  for (let i = 0; i < 200; i++) {
    const [viewer, limit, upwards] = [random.pick(people), 3 + random.int(12), random.chance(0.3)]
    const [first, second, unwanted] = Seeded.shuffled(random, words) as [string, string, string]
    const [wanted, not] = [random.chance(0.5) ? [first] : [first, second], random.chance(0.3) ? [unwanted] : []]
    const from = random.chance(0.2) ? random.pick(people) : undefined
    const q = [...wanted, ...not.map((word) => `-${word}`), from ? `from:${from.name}` : ""].join(" ")
    const expected = posts.filter(({ author, mentioned, visibility, words: own }) =>
      wanted.every((word) => own.includes(word)) && !not.some((word) => own.includes(word)) &&
      (from ?? author) === author &&
      (visibility === "public" || [author, mentioned].includes(viewer) ||
        (visibility !== "direct" && follows(viewer, author)))
    )
    const pagesMax = i % 10 === 0 ? Infinity : expected.length > limit ? 2 : 1
    const path = `/v2/search?type=statuses&q=${encodeURIComponent(q)}&limit=${limit}${upwards ? "&min_id=1" : ""}`
    assert.deepStrictEqual(
      yield* viewer.pages(path, upwards ? "prev" : "next", pagesMax),
      pagesOf(expected, limit, upwards).slice(0, pagesMax),
      `${viewer.name}: ${path}`
    )
  }

  // REMOTE_SEARCH_DAYS limits the search of other sites.
  const frontsUrl = yield* Fronts.serve(east, { topology: { ...atSite(east), searchAgeMillis: 1 } })
  const found = yield* clientOf({ ...ann, frontsUrl }).list("/v2/search?type=statuses&q=rook")
  const atHome = idsOf(posts.filter(({ author }) => author === ann || author === bob))
  const everywhere = yield* ann.list("/v2/search?type=statuses&q=rook")
  assert.deepStrictEqual(found, everywhere.filter((id) => atHome.includes(id)))

  assert.isAbove(everywhere.length, found.length)
  assert.deepStrictEqual(yield* ann.list("/v2/search?type=statuses&q=rooks&word_forms=true"), everywhere)
})

const timelines = Effect.fnUntraced(function*({ ann, bob, cat }: World, posts: ReadonlyArray<Written>) {
  const open = posts.filter(({ visibility }) => visibility === "public")
  const isLocal = ({ author }: Written) => author === ann || author === bob
  const tagged = (tag: string) => open.filter((post) => post.words.includes(tag))
  const cases: ReadonlyArray<readonly [string, Items]> = [
    ["public?", open],
    ["public?local=true", open.filter(isLocal)],
    ["public?remote=true", open.filter((post) => !isLocal(post))],
    ["public?only_media=true", []],
    ["tag/elm?", tagged("#elm")],
    ["tag/elm?local=true", tagged("#elm").filter(isLocal)],
    ["tag/elm?none[]=oak", tagged("#elm").filter((post) => !post.words.includes("#oak"))],
    ["tag/elm?all[]=oak", tagged("#elm").filter((post) => post.words.includes("#oak"))]
  ]
  for (const [path, expected] of cases) {
    assert.deepStrictEqual(yield* ann.pages(`/v1/timelines/${path}&limit=9`), pagesOf(expected, 9, false), path)
    const upwards = yield* bob.pages(`/v1/timelines/${path}&limit=9&min_id=1`, "prev")
    assert.deepStrictEqual(upwards, pagesOf(expected, 9, true), path)
  }
  const tag = yield* cat.json<Tag>("/v1/tags/elm")
  const uses = tag.history.reduce((sum, day) => sum + Number(day.uses), 0)
  assert.strictEqual(uses, tagged("#elm").length)

  const directory = (query: string) => Effect.map(ann.json<Items>(`/v1/directory?${query}`), idsOf)
  const byActivity = [...new Set(posts.flatMap(({ author, visibility }) => visibility === "direct" ? [] : author.id))]
  assert.sameMembers(yield* directory("order=active"), byActivity)
  for (const order of ["active", "new"]) {
    assert.sameMembers(yield* directory(`order=${order}&local=true`), [ann.id, bob.id])
  }
  const { stats } = yield* ann.json<{ stats: { user_count: number } }>("/v1/instance")
  assert.strictEqual(stats.user_count, 2)
})

/** Nothing here has enough accounts in any one datacenter. */
const trends = Effect.fnUntraced(function*({ all, ann, bob, cat, dan, east, south }: World) {
  const url = "https://example.org/rooks"
  const shared: Array<People.Status> = []
  for (const one of [bob, cat, dan]) shared.unshift(yield* one.post(`#RookWatch ${url}`))
  const empty = { description: "", siteName: "", authorName: "", creator: "", language: "", publishedAt: "" }
  const card = JSON.stringify({ card: { ...empty, link: url, url, title: "Rooks" } })
  for (const at of all) {
    const ids = idsOf(shared).join()
    yield* rows(
      at,
      `UPDATE posts SET parts = '${card}', version = version + 1 WHERE id IN (${ids}) AND NOT is_remote(id)`
    )
  }
  const liked = yield* dan.post("much liked")
  for (const one of [ann, bob, cat]) yield* People.soon("a like", one.like(liked.id))
  yield* becomes("the likes", rows(south, `SELECT likes FROM post_counts WHERE post_id = ${liked.id}`), [{ likes: 3 }])

  const found = Effect.map(
    ann.json<{ hashtags: Array<Tag> }>("/v2/search?type=hashtags&q=rookw"),
    ({ hashtags }) =>
      hashtags.map(({ history, name }) => [name, history.reduce((sum, day) => sum + Number(day.accounts), 0)])
  )
  assert.deepStrictEqual(yield* found, [["RookWatch", 3]])
  yield* Effect.forEach(all, index)
  assert.deepStrictEqual(yield* found, [["RookWatch", 3]])

  assert.isTrue(yield* computeTrends(east))
  assert.include((yield* ann.json<Array<Tag>>("/v1/trends/tags")).map(({ name }) => name), "rookwatch")
  assert.deepStrictEqual(idsOf(yield* ann.json<Items>("/v1/trends/statuses")), [liked.id])
  const links = Effect.map(ann.json<Array<{ url: string }>>("/v1/trends/links"), (list) => list.map((one) => one.url))
  yield* becomes("the trending links", links, [url])
  yield* becomes("the link's timeline", ann.list(`/v1/timelines/link?url=${url}`), idsOf(shared))

  // Ann follows neither of them, and east has no row of their posts.
  const forYou = Effect.map(ann.json<Items>("/x/timelines/for-you?limit=40&mark_seen=false"), idsOf)
  yield* People.until("For you has strangers", forYou, (ids) => ids.includes(shared[0]!.id), 20)
})

const privateGroup = Effect.fnUntraced(function*({ ann, cat, south }: World) {
  const call = (by: Client, path: string, body = {}) =>
    People.until(
      path,
      People.call(`${by.frontsUrl}/api/x/groups${path}`, { token: by.token, body }),
      ({ status }) => status < 300,
      10
    )
  const { id } = (yield* call(cat, "", { username: "roost", visibility: "private" })).json as { id: string }
  const post = yield* cat.post("secret #hidden @ann", { group_id: id })
  yield* index(south)
  assert.deepStrictEqual(
    idsOf((yield* rows(south, `SELECT post_id::text AS id FROM post_search WHERE post_id = ${post.id}`)) as Items),
    [post.id]
  )
  assert.deepStrictEqual(yield* ann.json("/v2/search?q=secret"), { accounts: [], hashtags: [], statuses: [] })
  assert.deepStrictEqual(yield* ann.json("/v2/search?q=%23hidden"), { accounts: [], hashtags: [], statuses: [] })
  assert.deepStrictEqual(yield* ann.list("/v1/timelines/tag/hidden"), [])
})

const partitions = Effect.fnUntraced(
  function*({ ann, bob, east, network, watched }: World, posts: ReadonlyArray<Written>) {
    const search = "/v2/search?q=crow&limit=40"
    const whole = yield* ann.list(search)
    const atSite = idsOf(posts.filter(({ author }) => author === ann || author === bob))

    // A datacenter that is silent looks connected. A request waits for it once, whatever it needs from there.
    watched.silent = "south"
    watched.requests.length = 0
    const { isPartial, json } = yield* ann.get(search)
    assert.isTrue(isPartial)
    assert.deepStrictEqual(idsOf((json as { statuses: Items }).statuses), whole.filter((id) => atSite.includes(id)))
    const periodic = ["address", "followees", "instance"]
    const times = watched.requests.flatMap(({ at, kind, to }) => to === "south" && !periodic.includes(kind) ? [at] : [])
    assert.isBelow(Math.max(...times) - Math.min(...times), 1_500)
    watched.silent = ""

    network.cut("east", "south")
    yield* computeTrends(east)
    const paths = ["/v1/timelines/public", "/v1/timelines/tag/elm", "/v1/directory", "/v1/tags/elm", search]
    const trending = ["tags", "statuses", "links"].map((kind) => `/v1/trends/${kind}`)
    const state = (path: string) => Effect.map(ann.get(path), (answer) => [answer.status, answer.isPartial])
    for (const path of [...paths, ...trending, "/x/timelines/for-you"]) yield* becomes(path, state(path), [200, true])
    assert.deepStrictEqual(yield* state("/v1/timelines/public?local=true"), [200, false])

    network.heal("east", "south")
    for (const path of paths) yield* becomes(path, state(path), [200, false])
    for (const path of trending) assert.deepStrictEqual(yield* state(path), [200, true])
    yield* computeTrends(east)
    for (const path of trending) yield* becomes(path, state(path), [200, false])
  }
)

const spamWave = Effect.fnUntraced(function*({ all, ann, bob, cat, dan, east, people, west }: World) {
  const established = "SELECT count(*)::int FROM accounts WHERE discounts_newcomers() AND NOT is_newcomer(id)"
  yield* rows(east, "INSERT INTO server_options VALUES ('spam_protection', 'true')")
  for (const at of all) {
    yield* rows(at, "UPDATE sign_ups SET created_at = now() - interval '7 days' WHERE NOT is_remote(account)")
  }
  for (const at of all) yield* becomes(at.name, rows(at, established), [{ count: 4 }])
  const wave = yield* Effect.forEach(
    people,
    ({ frontsUrl }, i) => Effect.map(People.soon("a sign-up", People.signUp(frontsUrl, `spam${i}`)), clientOf)
  )
  const act = (who: ReadonlyArray<Client>, path: string) =>
    Effect.forEach(who, (one) => People.soon(path, one.api(path, { method: "POST" })))
  const [root] = yield* Effect.forEach(people, (one) => one.post("#birds"))
  const [, advert] = yield* Effect.forEach(wave, (one) => one.post("#spam"))
  const [plain, spam, liked] = yield* Effect.forEach(
    [dan, wave[1], bob],
    (one) => People.soon("a reply", one.post("hi", { in_reply_to_id: root.id }))
  )
  for (const { id } of [advert, spam]) yield* act(wave, `/statuses/${id}/favourite`)
  yield* act([wave[0], wave[2]], `/accounts/${wave[1].id}/follow`)
  yield* act([dan], `/accounts/${bob.id}/follow`)
  yield* act([bob, cat, dan], `/statuses/${root.id}/favourite`)
  yield* act([cat], `/statuses/${liked.id}/favourite`)
  const arrived =
    "SELECT (SELECT count(*)::int FROM remote_likes) AS likes, count(*)::int AS follows FROM follows WHERE active"
  yield* becomes("west", rows(west, arrived), [{ likes: 7, follows: 3 }])
  for (const [i, reader] of [ann, bob, cat].entries()) {
    const rankings = Effect.gen(function*() {
      yield* computeTrends(all[i])
      return [
        (yield* reader.json("/v1/trends/tags")).map(({ name }) => name),
        idsOf(yield* reader.json("/v1/trends/statuses")),
        idsOf((yield* reader.json(`/v1/statuses/${root.id}/context?order=top`)).descendants),
        idsOf(yield* reader.json("/v1/suggestions"))
      ]
    })
    yield* becomes(reader.name, rankings, [
      ["birds"],
      [root.id],
      idsOf([liked, plain, spam]),
      reader === bob ? [] : [bob.id]
    ])
  }
})

describe("sparse datacenters", () => {
  it.live(
    "leave the newcomers of all out of trends, suggestions and Top replies",
    () =>
      Effect.flatMap(setUp, spamWave).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
    240_000
  )

  it.live(`find the posts of all, as one database would (seed ${seed})`, () =>
    Effect.gen(function*() {
      const [world, random] = [yield* setUp, Seeded.make(seed)]
      const { ann, bob, cat, dan, south, west } = world
      yield* Effect.all([ann.follow(cat.id), dan.follow(bob.id)])
      const followed = "SELECT count(*)::int FROM follows WHERE active AND is_remote(follower)"
      for (const at of [west, south]) yield* becomes(at.name, rows(at, followed), [{ count: 1 }])
      const posts = yield* write(world, random)
      yield* searches(world, posts, random)
      yield* timelines(world, posts)
      yield* trends(world)
      yield* privateGroup(world)
      yield* partitions(world, posts)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 240_000)
})
