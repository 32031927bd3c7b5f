/** Every list of the API, each with at least five items. */
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { type Client, eventually, type Someone } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import { index } from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"

/** An item of a list. Groups of notifications have a key instead of an id, and hashtags a name. */
export interface Item {
  readonly id?: string
  readonly name?: string
  readonly group_key?: string
}

export interface List {
  /** Path with parameters, but without those for paging. */
  readonly path: string
  readonly token: string
  /** Finds the items in an answer. Default: the answer is the list. */
  readonly itemsOf?: (body: Readonly<Record<string, ReadonlyArray<Item>>>) => ReadonlyArray<Item>
}

const five = [0, 1, 2, 3, 4]

const ofGroups = Effect.fnUntraced(function*(client, { token }, staff, people) {
  const act = (by, path, json = {}) => client.ok("POST", `/api/x/groups${path}`, { token: by.token, json })
  const create = (username, joining) => act({ token }, "", { username, visibility: "private", joining })
  const [club, queue, party] = [
    yield* create("club", "open"),
    yield* create("queue", "approval"),
    yield* create("party", "invitation")
  ]
  const closed = yield* create("closed", "open")
  for (const person of people) {
    for (const { id } of [club, queue]) yield* act(person, `/${id}/join`)
    yield* act({ token }, `/${party.id}/invitations`, { account_id: person.id })
    yield* act({ token }, `/${closed.id}/bans`, { account_id: person.id })
    const { id } = yield* client.post(person, "@club who is in?")
    yield* client.ok("POST", "/api/v1/reports", { token, json: { account_id: person.id, status_ids: [id] } })
  }
  for (const n of five) yield* client.post({ token }, `@club rule ${n}`)
  const news = yield* client.post({ token }, "@club please read this")
  const important = `/api/x/groups/${club.id}/important/${news.id}`
  yield* client.ok("PUT", important, { token })
  const lists = {
    members: club,
    timeline: club,
    threads: club,
    own_statuses: club,
    reports: club,
    requests: queue,
    invitations: party,
    bans: closed
  }
  return Object.fromEntries([
    ...Object.entries(lists).map(([name, { id }]) => [
      `GET /api/x/groups/:id/${name}`,
      { path: `/api/x/groups/${id}/${name}`, token }
    ]),
    [
      "GET /api/x/groups/:id/important/:status/waiting",
      { path: `${important}/waiting`, token, itemsOf: (body) => body["accounts"] }
    ],
    ["GET /api/x/admin/groups/:id/timeline", { path: `/api/x/admin/groups/${club.id}/timeline`, token: staff.token }]
  ])
})

/** Call it last: afterwards, new accounts need approval. */
const ofFeeds = Effect.fnUntraced(function*(client, owner) {
  const cook = yield* (yield* Apps.add(client, owner, "Recipes")).person("cook")
  for (const n of five) {
    yield* client.ok("POST", `/api/x/feeds/recipe:${n}/follow`, cook)
    yield* client.post(cook, `Soup ${n}`, { feeds: ["soups"] })
  }
  return {
    "GET /api/x/followed_feeds": { path: "/api/x/followed_feeds", token: cook.token },
    "GET /api/x/feeds/:name/statuses": { path: "/api/x/feeds/soups/statuses", token: cook.token }
  }
})

const ofAppReports = Effect.fnUntraced(function*(client, owner) {
  const app = yield* Apps.add(client, owner, "Reported")
  const { token } = yield* app.person("reporter")
  for (const n of five) {
    const { id } = yield* client.ok("GET", Apps.mePath, yield* app.person(`reported${n}`))
    yield* client.ok("POST", "/api/v1/reports", { token, json: { account_id: id } })
  }
  const { secret } = yield* app.key("server", { scopes: "moderate" })
  return { "GET /api/x/app/reports": { path: "/api/x/app/reports", token: secret } }
})

const ofHeldPosts = Effect.fnUntraced(function*(client, { token }) {
  yield* client.ok("POST", "/api/x/admin/keywords", { token, json: { keyword: "raffle", action: "hold" } })
  const author = yield* client.signUp("rita")
  for (const n of five) {
    yield* client.call("POST", "/api/v1/statuses", { token: author.token, json: { status: `raffle ${n}` } })
  }
  return { "GET /api/x/admin/held_posts": { path: "/api/x/admin/held_posts", token } }
})

const ofOwner = Effect.fnUntraced(function*(client) {
  const { token } = yield* Staff.member(client, yield* SqlClient.SqlClient, "olga", "owner")
  const feeds = yield* ofFeeds(client, { token })
  const hook = yield* Receivers.hook(client, { token }, ["status.created"])
  const app = yield* client.appToken()
  yield* client.ok("PATCH", "/api/x/admin/settings", { token, json: { sign_up: "approval" } })
  for (const n of five) {
    yield* hook.ok("POST", "/ping")
    yield* client.ok("POST", "/api/x/invitations", { token, json: {} })
    const json = { username: `new${n}`, email: `new${n}@example.org`, password: "a long password", agreement: true }
    yield* client.ok("POST", "/api/v1/accounts", { token: app, json: { ...json, locale: "en", reason: "to walk" } })
  }
  const people = five.map((n) => ({ email: `invited${n}@example.org` }))
  yield* client.ok("POST", "/api/x/admin/personal_invitations", { token, json: { people } })
  const own = Object.fromEntries(
    [
      "invitations",
      "admin/invitations",
      "admin/personal_invitations",
      "admin/applications",
      "admin/webhooks/:id/deliveries"
    ].map((
      path
    ) => [`GET /api/x/${path}`, { path: `/api/x/${path.replace(":id", hook.id)}`, token }])
  )
  return { ...feeds, ...own, ...yield* ofAppReports(client, { token }) }
})

/** Fills all lists. Returns them by the name of their operation. */
export const make = (client: Client) =>
  Effect.gen(function*() {
    const act = (by: Someone, path: string, json: object = {}) =>
      client.ok("POST", `/api/v1/${path}`, { token: by.token, json })
    const mona = yield* Moderators.make(client)
    const [hera, sam] = [yield* client.signUp("hera"), yield* client.signUp("sam")]
    const friends = yield* Effect.forEach(["ann", "bob", "cat", "dan", "eve"], (name) => client.signUp(name))
    yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: hera.token, json: { locked: true } })
    yield* client.ok("PATCH", "/api/v2/notifications/policy", {
      token: hera.token,
      json: { for_not_following: "filter" }
    })

    const posts: ReadonlyArray<{ readonly id: string }> = yield* Effect.forEach(
      friends,
      (_, n) => client.post(mona, `a #walk on day ${n}`)
    )
    for (const { id } of posts) for (const verb of ["favourite", "bookmark"]) yield* act(mona, `statuses/${id}/${verb}`)
    const post = posts[0]!.id
    for (const friend of friends) {
      yield* act(mona, `accounts/${friend.id}/follow`)
      yield* act(mona, `accounts/${friend.id}/endorse`)
      yield* act(friend, `accounts/${mona.id}/follow`)
      yield* act(friend, `accounts/${hera.id}/follow`)
      for (const verb of ["favourite", "reblog"]) yield* act(friend, `statuses/${post}/${verb}`)
      yield* client.ok("PUT", `/api/x/statuses/${post}/reaction`, { token: friend.token, json: { emoji: "🎉" } })
      yield* client.post(friend, "@mona shall we walk?", { visibility: "direct" })
      yield* client.post(friend, "@hera at five?", { visibility: "direct" })
      yield* client.post(friend, "@hera shall we walk?", { quoted_status_id: post })
      for (const verb of ["mute", "block"]) yield* act(sam, `accounts/${friend.id}/${verb}`)
      yield* act(hera, "reports", { account_id: friend.id })
    }
    for (let i = 0; i < 4; i++) yield* client.post(mona, `@ann at ${i}?`, { visibility: "direct" })
    for (let i = 0; i < 3; i++) {
      yield* mona.suspend(sam)
      yield* mona.unsuspend(sam)
    }
    for (let i = 0; i < 5; i++) {
      yield* act(mona, `admin/accounts/${sam.id}/action`, { type: "none", text: `warning ${i}` })
      const [{ id }] = yield* client.ok("GET", "/api/x/sanctions", { token: sam.token })
      yield* client.ok("POST", `/api/x/sanctions/${id}/appeal`, { token: sam.token, json: { text: "It was not me" } })
    }
    for (let i = 0; i < 5; i++) {
      const json = { action: "suspend", account_ids: [(yield* client.signUp(`seller${i}`)).id] }
      yield* client.ok("POST", "/api/x/admin/batches", { token: mona.token, json })
    }
    const unfinished = SqlClient.SqlClient.use((sql) => sql.unsafe(`SELECT WHERE ${PendingWork.accountBatches.sql}`))
    yield* eventually(unfinished, (rows) => rows.length === 0)
    const [rejection] = yield* client.ok("GET", "/api/x/admin/batches", { token: mona.token })
    yield* SqlClient.SqlClient.use((sql) => sql`
      INSERT INTO rejected_applicants SELECT ${
        BigInt(rejection.id)
      }, n, 'spam' || n, NULL, '' FROM generate_series(101, 105) n`
    )
    for (let hour = 0; hour < 5; hour++) {
      yield* act(mona, "statuses", { status: "a walk", scheduled_at: `2040-01-01T0${hour}:00:00Z` })
    }
    for (const tag of ["oak", "elm", "ash", "fir", "yew"]) yield* act(mona, `tags/${tag}/follow`)
    const list = yield* act(mona, "lists", { title: "walkers" })
    yield* act(mona, `lists/${list.id}/accounts`, { account_ids: [mona.id, ...friends.map(({ id }) => id)] })
    yield* index

    const of = ({ token }: { readonly token: string }) => (path: string): List => ({ path, token })
    const [monas, heras, sams] = [of(mona), of(hera), of(sam)]
    const lists: Readonly<Record<string, List>> = {
      "GET /api/v1/accounts/{id}/endorsements": monas(`/api/v1/accounts/${mona.id}/endorsements`),
      "GET /api/v1/accounts/{id}/followers": monas(`/api/v1/accounts/${mona.id}/followers`),
      "GET /api/v1/accounts/{id}/following": monas(`/api/v1/accounts/${mona.id}/following`),
      "GET /api/v1/accounts/{id}/statuses": monas(`/api/v1/accounts/${mona.id}/statuses`),
      "GET /api/v1/blocks": sams("/api/v1/blocks"),
      "GET /api/v1/bookmarks": monas("/api/v1/bookmarks"),
      "GET /api/v1/conversations": monas("/api/v1/conversations"),
      "GET /api/v1/endorsements": monas("/api/v1/endorsements"),
      "GET /api/v1/favourites": monas("/api/v1/favourites"),
      "GET /api/v1/follow_requests": heras("/api/v1/follow_requests"),
      "GET /api/v1/followed_tags": monas("/api/v1/followed_tags"),
      "GET /api/v1/lists/{id}/accounts": monas(`/api/v1/lists/${list.id}/accounts`),
      "GET /api/v1/mutes": sams("/api/v1/mutes"),
      "GET /api/v1/notifications": monas("/api/v1/notifications?exclude_types[]=admin.report"),
      "GET /api/v1/notifications/requests": heras("/api/v1/notifications/requests"),
      "GET /api/v1/scheduled_statuses": monas("/api/v1/scheduled_statuses"),
      "GET /api/v2/notifications": {
        ...monas("/api/v2/notifications"),
        itemsOf: (body) => body["notification_groups"]!
      },
      "GET /api/v2/search": { ...monas("/api/v2/search?q=walk&type=statuses"), itemsOf: (body) => body["statuses"]! },
      "GET /api/v1/statuses/{id}/favourited_by": monas(`/api/v1/statuses/${post}/favourited_by`),
      "GET /api/v1/statuses/{id}/quotes": monas(`/api/v1/statuses/${post}/quotes`),
      "GET /api/v1/statuses/{id}/reblogged_by": monas(`/api/v1/statuses/${post}/reblogged_by`),
      "GET /api/v1/timelines/direct": monas("/api/v1/timelines/direct"),
      "GET /api/v1/timelines/home": monas("/api/v1/timelines/home"),
      "GET /api/v1/timelines/list/{list_id}": monas(`/api/v1/timelines/list/${list.id}`),
      "GET /api/v1/timelines/public": monas("/api/v1/timelines/public"),
      "GET /api/v1/timelines/tag/{hashtag}": monas("/api/v1/timelines/tag/walk"),
      "GET /api/x/admin/accounts": monas("/api/x/admin/accounts"),
      "GET /api/x/admin/accounts/:id/posts": monas(`/api/x/admin/accounts/${mona.id}/posts`),
      "GET /api/x/admin/accounts/:id/sanctions": monas(`/api/x/admin/accounts/${sam.id}/sanctions`),
      "GET /api/x/admin/accounts/search": monas("/api/x/admin/accounts/search"),
      "GET /api/x/admin/batches": monas("/api/x/admin/batches"),
      "GET /api/x/admin/batches/:id/rejected": monas(`/api/x/admin/batches/${rejection.id}/rejected`),
      "GET /api/x/admin/appeals": monas("/api/x/admin/appeals"),
      "GET /api/x/statuses/:id/reacted_by": monas(
        `/api/x/statuses/${post}/reacted_by?emoji=${encodeURIComponent("🎉")}`
      ),
      "GET /api/x/sanctions": sams("/api/x/sanctions"),
      "GET /api/x/conversations/requests": heras("/api/x/conversations/requests"),
      "GET /api/x/conversations/statuses": monas(`/api/x/conversations/statuses?account_ids[]=${friends[0]!.id}`),
      "GET /api/x/admin/reports": monas("/api/x/admin/reports"),
      "GET /api/x/admin/log": monas("/api/x/admin/log"),
      ...yield* ofGroups(client, yield* client.signUp("tess"), mona, friends),
      ...yield* ofHeldPosts(client, mona),
      ...yield* ofOwner(client)
    }
    return lists
  })
