/** The client library's live lists on a real server, and the streams that they watch. */
import { assert, inject, it } from "@effect/vitest"
import { accountRef, createClient, postRef } from "@rookery/client/Main"
import { createAppClient, signToken } from "@rookery/client/Server"
import { soon } from "@rookery/testkit/runner/Waiting"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { settingsOf, withFront } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

/** No periodic read may stand in for a missing event or rule. */
const options = { refreshMillis: 3_600_000 }

const at = (id, body?) => ({ path: { id }, ...body && { body } })

const withApp = (use) =>
  withFront(
    Effect.fnUntraced(function*(front) {
      const owner = yield* Staff.member(front, yield* SqlClient.SqlClient, "olga", "owner")
      const keys = yield* Apps.add(front, owner, "Runs")
      const app = createAppClient({ url: front.base, serverKey: keys.server.secret })
      const streams = []
      const person = Effect.fnUntraced(function*(user) {
        const client = createClient({
          url: front.base,
          token: () => signToken({ url: settingsOf({}).publicUrl, signingKey: keys.signing, user }),
          liveRequestsPerMinute: 100_000,
          fetch: (request) => {
            if (request.url.includes("/api/x/stream")) streams.push(request)
            return fetch(request)
          }
        })
        return { ...client, ...yield* keys.person(user, { username: user }) }
      })
      const [me, ann, bob] = yield* Effect.forEach(["mia", "ann", "bob"], person)
      const club = yield* Effect.promise(() =>
        ann.post("/api/x/groups", { body: { username: "club", visibility: "private", joining: "open" } })
      )
      const unsubscribes = []
      yield* Effect.addFinalizer(() => Effect.sync(() => unsubscribes.forEach((unsubscribe) => unsubscribe())))
      const open = (list) => {
        unsubscribes.push(list.subscribe(() => {}))
        return list
      }
      const running = use({ ann, app, bob, club, front, me, open, owner, streams })
      yield* Effect.isEffect(running) ? running : Effect.promise(() => running)
    }, Effect.scoped),
    { limits: { changeLogMillis: 100, viewCountFlushMillis: 100 } }
  )

const textsOf = (posts) => posts.map(({ content }) => content.replaceAll("<p>", "").replaceAll("</p>", ""))
const shows = (list, pick, expected) => soon(() => assert.deepStrictEqual(pick(list.getSnapshot()), expected))
const showsPosts = (list, ...texts) => shows(list, ({ posts, replies }) => textsOf(posts ?? replies), texts)

/** Waits until the lists have read again after their connection was replaced, so that only an event changes them. */
const settled = async (...lists) => {
  for (const list of lists) await shows(list, ({ state }) => state, "live")
  await new Promise((resolve) => setTimeout(resolve, 1_500))
}

it.live(
  "what strangers write shows at once in a thread, a group, a profile and the bell, on one connection",
  () =>
    withApp(async ({ ann, app, bob, club, me, open, streams }) => {
      for (const one of [me, bob]) await one.post("/api/x/groups/{id}/join", at(club.id))
      await me.patch("/api/x/groups/{id}/membership", at(club.id, { home: false }))
      const run = await ann.publish({ status: "run", external_id: "run/1" })
      const first = await bob.publish({ status: "first", in_reply_to_id: run.id })
      const mine = await me.publish({ status: "mine" })
      const lists = [me.liveThread(run.id, options), me.liveGroup(club.id, options), me.liveProfile(ann.id, options)]
      const [thread, group, profile] = lists.map(open)
      const [home, bell] = [me.liveHome(options), me.liveNotifications(options)].map(open)
      await settled(...lists, home, bell)
      assert.lengthOf(streams.filter(({ signal }) => !signal.aborted), 1)

      const below = await bob.publish({ status: "below", in_reply_to_id: first.id })
      await showsPosts(thread, "first", "below")
      await bob.put("/api/v1/statuses/{id}", at(below.id, { status: "edited" }))
      await showsPosts(thread, "first", "edited")
      const meeting = await bob.publish({ status: "meeting", group_id: club.id })
      await showsPosts(group, "meeting")
      await bob.delete("/api/v1/statuses/{id}", at(meeting.id))
      await showsPosts(group)
      await ann.publish({ status: "swim" })
      await showsPosts(profile, "swim", "run")
      assert.strictEqual(profile.getSnapshot().account.statuses_count, 2)

      const inBell = ({ notifications, unreadCount }) => [
        unreadCount,
        ...notifications.map(({ accounts, status, type }) => `${type} ${status.id} ${accounts.map(({ acct }) => acct)}`)
      ]
      const likes = ({ posts }) => posts.find(({ id }) => id === mine.id).favourites_count
      for (const one of [ann, bob]) await one.post("/api/v1/statuses/{id}/favourite", at(mine.id))
      await shows(home, likes, 2)
      await shows(bell, inBell, [1, `favourite ${mine.id} bob,ann`])
      await bob.post("/api/v1/statuses/{id}/unfavourite", at(mine.id))
      await shows(home, likes, 1)
      await shows(bell, inBell, [1, `favourite ${mine.id} ann`])
      await bell.markRead()
      await shows(bell, inBell, [0, `favourite ${mine.id} ann`])

      const byOwnIds = [
        app.as("mia").liveThread(postRef("run/1", "ann"), options),
        app.as("mia").liveProfile(accountRef("bob"), options)
      ].map(open)
      await settled(...byOwnIds)
      await bob.publish({ status: "last", in_reply_to_id: run.id })
      await showsPosts(byOwnIds[0], "first", "edited", "last")
      await shows(byOwnIds[1], ({ posts }) => posts[0].content + posts[0].account.external_id, "<p>last</p>bob")
    }),
  120_000
)

it.live(
  "a refused list is empty and leaves the others live, and it returns when the reader may read it",
  () =>
    withApp(async ({ ann, club, me, open }) => {
      await ann.publish({ status: "secret", group_id: club.id })
      const [group, home, feed] = [me.liveGroup(club.id, options), me.liveHome(), me.liveFeed("no name")].map(open)
      const isRefused = () => shows(group, (now) => [now.state, now.error?.status, now.posts, now.group], [
        "failed",
        403,
        [],
        undefined
      ])
      await isRefused()
      await shows(feed, ({ state }) => state, "failed")
      await shows(home, ({ state }) => state, "live")
      for (const round of [1, 2]) {
        await me.post("/api/x/groups/{id}/join", at(club.id))
        await settled(group)
        await ann.publish({ status: `round ${round}`, group_id: club.id })
        await shows(group, ({ posts }) => textsOf(posts)[0], `round ${round}`)
        await me.post("/api/x/groups/{id}/leave", at(club.id))
        await isRefused()
        await ann.publish({ status: "meanwhile", group_id: club.id })
      }
    }),
  120_000
)

it.live(
  "a thread and the bell load more, and a refresh brings what has no event, without counting as a view",
  () =>
    withApp(async ({ ann, bob, me, open }) => {
      const run = await ann.publish({ status: "run" })
      for (const status of ["a", "b", "c"]) await bob.publish({ status, in_reply_to_id: run.id })
      for (const status of ["x", "y", "z"]) await bob.publish({ status: `@mia ${status}` })
      const small = { pageSize: 2, refreshMillis: 200 }
      const [thread, bell] = [me.liveThread(run.id, small), me.liveNotifications(small)].map(open)
      await showsPosts(thread, "a", "b")
      await shows(bell, (now) => [now.notifications.length, now.unreadCount, now.hasMore], [2, 3, true])
      await Promise.all([thread.loadMore(), bell.loadMore()])
      assert.deepStrictEqual(textsOf(thread.getSnapshot().replies), ["a", "b", "c"])
      assert.lengthOf(bell.getSnapshot().notifications, 3)
      assert.deepStrictEqual([thread, bell].map((list) => list.getSnapshot().hasMore), [false, false])

      const { replies } = thread.getSnapshot()
      await bob.post("/api/v1/statuses/{id}/favourite", at(run.id))
      await shows(thread, ({ post }) => post.favourites_count, 1)
      assert.strictEqual(thread.getSnapshot().replies, replies)
      await bob.delete("/api/v1/statuses/{id}", at(replies[1].id))
      await showsPosts(thread, "a", "c")
      await soon(async () => assert.strictEqual((await ann.get("/api/x/posts/{id}/views", at(run.id))).views, 1))
      await ann.delete("/api/v1/statuses/{id}", at(run.id))
      await shows(thread, (now) => [now.state, now.error?.code, now.post, now.replies], [
        "failed",
        "not_found",
        undefined,
        []
      ])
    }),
  120_000
)

it.live("watching sends only what the reader may see, and nothing for a like (I19, I20)", () =>
  withApp(Effect.fnUntraced(function*({ ann, bob, club, front, me, owner }) {
    const publish = (by, post) => Effect.promise(() => by.publish(post))
    const [open, closed, inClub] = yield* Effect.forEach(
      [{}, { visibility: "private" }, { group_id: club.id }],
      (how) => publish(ann, { status: "first", ...how })
    )
    const names = [open, closed, inClub].map(({ id }) => `thread:${id}`)
      .concat(`account:${ann.id}`, `account:${bob.id}`, `account:${club.id}`, `group:${club.id}`)
    const path = `/api/x/stream?watch[]=${names.join("&watch[]=")}`
    const stream = yield* Streams.serverSent(front.base, path, me.token)
    yield* Effect.promise(async () => {
      await bob.post("/api/v1/accounts/{id}/follow", at(ann.id))
      await bob.post("/api/v1/statuses/{id}/favourite", at(open.id))
      const hidden = [
        await bob.publish({ status: "@ann message", in_reply_to_id: open.id, visibility: "direct" }),
        await bob.publish({ status: "comment", in_reply_to_id: closed.id }),
        await ann.publish({ status: "for followers", in_reply_to_id: open.id, visibility: "private" }),
        await ann.publish({ status: "only me", visibility: "only_me" }),
        await ann.publish({ status: "in the club", in_reply_to_id: inClub.id })
      ]
      for (const { account, id } of hidden) {
        const author = account.id === ann.id ? ann : bob
        await author.put("/api/v1/statuses/{id}", at(id, { spoiler_text: "edited" }))
        await author.delete("/api/v1/statuses/{id}", at(id))
      }
      await me.post("/api/v1/accounts/{id}/block", at(bob.id))
      await bob.publish({ status: "blocked", in_reply_to_id: open.id })
    })
    const last = yield* publish(ann, { status: "last", in_reply_to_id: open.id })
    const events = (yield* Streams.events(stream, "watched", 2)).map(({ id, payload }) => {
      const { event, payload: post, stream: name } = JSON.parse(payload)
      return [id, name, event, JSON.parse(post).id]
    })
    assert.sameDeepMembers(events, [
      [undefined, ["account", ann.id], "update", last.id],
      [undefined, ["thread", open.id], "update", last.id]
    ])

    const tooMany = Array.from({ length: 31 }, (_, n) => `account:${n + 1}`).join("&watch[]=")
    for (const wrong of ["", "home", "thread:x", "list:1", "feed:a%20b", "threads", tooMany]) {
      const { body, status } = yield* front.call("GET", `/api/x/stream?watch[]=${wrong}`, me)
      assert.deepStrictEqual([status, body.error.includes("watch")], [400, true], wrong)
    }
    assert.strictEqual((yield* front.call("GET", "/api/x/stream?watch[]=feed:soup", owner)).status, 403)
  })))

const pageSize = 6

/** Each list, and how plain requests read the same. */
const listsOf = (me, { ann, club, roots }) => {
  const sized = { ...options, pageSize }
  const all = (route, path, query = {}) => Array.fromAsync(me.items(route, { path, query: { limit: 40, ...query } }))
  const group = (query) => ({
    live: me.liveGroup(club.id, { ...sized, query }),
    read: async () => ({
      posts: await all("/api/x/groups/{id}/timeline", { id: club.id }, query),
      group: await me.get("/api/x/groups/{id}", at(club.id))
    })
  })
  const profile = ({ id }) => ({
    live: me.liveProfile(id, sized),
    read: async () => ({
      posts: await all("/api/v1/accounts/{id}/statuses", { id }),
      account: await me.get("/api/v1/accounts/{id}", at(id))
    })
  })
  const thread = ({ id }) => ({
    live: me.liveThread(id, sized),
    read: async () => ({
      replies: (await me.get("/api/v1/statuses/{id}/context", at(id))).descendants,
      post: await me.get("/api/v1/statuses/{id}", at(id))
    })
  })
  const bell = async () => {
    const query = { "grouped_types[]": ["favourite", "reblog", "follow", "reply"], limit: 80 }
    const { accounts, notification_groups, statuses } = await me.get("/api/v2/notifications", { query })
    return {
      notifications: notification_groups.map(({ page_min_id: _ofPage, ...one }) => ({
        ...one,
        id: one.page_max_id,
        accounts: one.sample_account_ids.map((sender) => accounts.find(({ id }) => id === sender)),
        status: statuses.find(({ id }) => id === one.status_id) ?? null
      })),
      unreadCount: (await me.get("/api/v2/notifications/unread_count", { query })).count
    }
  }
  return {
    home: { live: me.liveHome(sized), read: async () => ({ posts: await all("/api/v1/timelines/home") }) },
    feed: {
      live: me.liveFeed("runs", sized),
      read: async () => ({ posts: await all("/api/x/feeds/{name}/statuses", { name: "runs" }) })
    },
    club: group(undefined),
    clubsThreads: group({ exclude_replies: true }),
    myProfile: profile(me),
    annsProfile: profile(ann),
    myThread: thread(roots[0]),
    annsThread: thread(roots[1]),
    bell: { live: me.liveNotifications(sized), read: bell }
  }
}

/** A new post does not reload all posts of its author, so the numbers of their posts follow with the next refresh. */
const comparable = (value) =>
  JSON.parse(
    JSON.stringify(value ?? null),
    (key, part) =>
      ["statuses_count", "last_status_at", "unread_count", "last_status_id"].includes(key) ? undefined : part
  )

const assertFresh = async ({ live, read }) => {
  const fresh = await read().catch((error) => [403, 404].includes(error.status) ? error : Promise.reject(error))
  const snapshot = live.getSnapshot()
  if (fresh instanceof Error) {
    assert.deepStrictEqual([snapshot.state, snapshot.posts ?? snapshot.replies], ["failed", []])
    return
  }
  assert.strictEqual(snapshot.state, "live")
  for (const [name, value] of Object.entries(fresh)) {
    const loaded = Array.isArray(value) && snapshot.hasMore ? value.slice(0, Math.max(1, snapshot[name].length)) : value
    assert.deepStrictEqual(comparable(snapshot[name]), comparable(loaded), name)
  }
}

it.live(
  "after each random step, every list equals what plain requests return",
  () =>
    withApp(async ({ ann, bob, club, me, open }) => {
      const random = Seeded.make(inject("oracleSeed"))
      const poll = { options: ["yes", "no"], expires_in: 3_600, multiple: true }
      for (const one of [me, bob]) await one.post("/api/x/groups/{id}/join", at(club.id))
      for (const [one, other] of [[me, ann], [ann, me], [bob, ann]]) {
        await one.post("/api/v1/accounts/{id}/follow", at(other.id))
      }
      const roots = [
        await me.publish({ status: "run" }),
        await ann.publish({ status: "swim", poll, visibility: "private" })
      ]
      const posts = [...roots]
      const lists = listsOf(me, { ann, club, roots })
      await settled(...Object.values(lists).map(({ live }) => open(live)))

      const publish = async (by, post) => void posts.push(await by.publish({ status: `post ${posts.length}`, ...post }))
      const toggle = (by, route, id, action) =>
        by.post(`${route}/{id}/${random.chance(0.3) ? "un" : ""}${action}`, at(id))
      const own = (by) =>
        random.pick(posts.slice(roots.length).filter(({ account }) => account.id === by.id))?.id ?? "1"
      const other = (by) => random.pick([me, ann, bob].filter((one) => one !== by)).id
      const actions = {
        post: (by) => publish(by, random.pick([{}, { poll }, { feeds: ["runs"] }, { group_id: club.id }])),
        reply: (by, { id }) => publish(by, { in_reply_to_id: id }),
        quote: (by, { id }) => publish(by, { quoted_status_id: id }),
        like: (by, { id }) => toggle(by, "/api/v1/statuses", id, "favourite"),
        react: (by, { id }) => by.put("/api/x/statuses/{id}/reaction", at(id, { emoji: "🎉" })),
        repost: (by, { id }) => toggle(by, "/api/v1/statuses", id, "reblog"),
        bookmark: (by, { id }) => toggle(by, "/api/v1/statuses", id, "bookmark"),
        vote: (by) =>
          by.post(
            "/api/v1/polls/{id}/votes",
            at(random.pick(posts.filter((one) => one.poll)).poll.id, { choices: [0] })
          ),
        edit: (by) =>
          by.put("/api/v1/statuses/{id}", at(own(by), { status: "edited", feeds: random.pick([null, ["runs"]]) })),
        narrow: (by) => by.put("/api/x/statuses/{id}/audience", at(own(by), { visibility: "private" })),
        delete: (by) => by.delete("/api/v1/statuses/{id}", at(own(by))),
        follow: (by) => toggle(by, "/api/v1/accounts", other(by), "follow"),
        mute: (by) => by.post(`/api/v1/accounts/{id}/${random.pick(["mute", "unmute", "unmute"])}`, at(other(by))),
        block: (by) => by.post(`/api/v1/accounts/{id}/${random.pick(["block", "unblock", "unblock"])}`, at(other(by))),
        club: (by) =>
          by.post(`/api/x/groups/{id}/${by === ann ? "join" : random.pick(["join", "leave"])}`, at(club.id)),
        rename: (by) =>
          by.patch("/api/v1/accounts/update_credentials", { body: { display_name: `${random.int(99)}` } }),
        markRead: () => lists.bell.live.markRead(),
        loadMore: () => random.pick(Object.values(lists)).live.loadMore()
      }
      // The reader does everything once, and the others do more of what fills the lists.
      const filling = ["post", "post", "reply", "like"].flatMap((name) => [name, name, name, name])
      const names = Object.keys(actions)
      const steps = Seeded.shuffled(random, [
        ...[...names, "post", "reply"].map((name) => [me, name]),
        ...[...names.slice(0, -2), ...filling].map((name) => [random.pick([ann, bob]), name])
      ])
      const log = []
      for (const [by, name] of steps) {
        const target = random.pick(random.chance(0.5) ? roots : posts)
        const refusal = await actions[name](by, target).then(() => "", (error) => {
          if (![403, 404, 422].includes(error.status)) throw error
          return error.code
        })
        log.push(`${by === me ? "I" : by === ann ? "ann" : "bob"}: ${name} ${target.content} ${refusal}`)
        const [relation] = await me.get("/api/v1/accounts/relationships", { query: { "id[]": [by.id] } })
        const notifies = ["like", "reply"].includes(name) && target === roots[0] && !relation.muting
        const hasEvent = name === "post" || notifies
        // In place of the refresh, which would take a minute.
        if (by !== me && !hasEvent) { for (const { live } of Object.values(lists)) live.reload() }
        for (const [listName, list] of Object.entries(lists)) {
          await soon(() => assertFresh(list), 15_000).catch((error) => {
            console.log(`seed ${random.seed}: ${listName} differs after\n${log.join("\n")}`)
            throw error.cause ?? error
          })
        }
      }
      assert.isAbove(posts.length, 10)
    }),
  240_000
)
