import { assert, layer } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import { groupable, kinds, type NotificationKind } from "@rookery/domain/notifications/Notification"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { AccountRow } from "../../src/accounts/AccountStore.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { NotificationPolicyStore } from "../../src/notifications/NotificationPolicyStore.ts"
import { type NotificationFilter, NotificationStore } from "../../src/notifications/NotificationStore.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { taskKinds } from "../../src/outbox/OutboxTask.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import type { CursorQuery } from "../../src/relations/FollowStore.ts"
import * as Database from "../Database.ts"

const { attempt, follow, people, post } = Database

const all: NotificationFilter = { kinds, from: undefined, includeFiltered: false }
const seed = Number(process.hrtime.bigint() & 0xffff_ffn)
const newest = { before: undefined, after: undefined, limit: 80 }

const list = (account: AccountRow, filter: Partial<NotificationFilter> = {}) =>
  Effect.flatMap(NotificationStore, (store) => store.page(account.id, { ...all, ...filter }, newest))

/** Returns kind, sender and object of each notification, oldest first. */
const summaries = (account: AccountRow, filter: Partial<NotificationFilter> = {}) =>
  Effect.map(
    list(account, filter),
    (rows) => rows.map((row) => `${row.kind} ${row.from} ${row.object ?? 0n}`).reverse()
  )

const like = (by: AccountRow, id: PostId, liked = true) =>
  Effect.flatMap(PostStore, (posts) => posts.setLikes([{ postId: id, account: by.id, liked }]))

/** Returns the number of live events that the account was sent. */
const eventsFor = (account: AccountRow) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) =>
      Effect.map(
        sql`SELECT FROM outbox WHERE owner = ${account.id} AND kind = ${taskKinds.Notify}`,
        (rows) => rows.length
      )
  )

const unreblog = (by: AccountRow, id: PostId) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const repost = yield* posts.repostBy(by.id, id)
    if (repost !== undefined) yield* posts.remove(repost)
  })

const edit = (id: PostId, text: string) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const [now] = yield* posts.byIds([id])
    yield* posts.edit(id, now!.version, { text, spoiler: "", sensitive: false, language: null })
  })

const askFor = (reader: AccountRow, author: AccountRow) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => sql`UPDATE follows SET notify = true WHERE follower = ${reader.id} AND followee = ${author.id}`
  )

layer(Database.layer, { excludeTestServices: true })("notifications", (it) => {
  it.effect("are created once by their cause, hidden when it is undone, and shown again without another event when it is repeated", () =>
    Effect.gen(function*() {
      const [ann, bob] = yield* people(2)
      const hers = yield* post(ann!)
      yield* follow(bob!, ann!)
      yield* like(bob!, hers.id)
      yield* like(bob!, hers.id)
      yield* attempt(bob!, { repostOf: hers.id })
      yield* attempt(bob!, { repostOf: hers.id })
      const expected = [`follow ${bob!.id} 0`, `favourite ${bob!.id} ${hers.id}`, `reblog ${bob!.id} ${hers.id}`]
      assert.deepStrictEqual(yield* summaries(ann!), expected)
      yield* like(ann!, hers.id)
      assert.deepStrictEqual(yield* summaries(ann!), expected, "nobody is notified of their own actions")
      const first = yield* list(ann!)
      const told = yield* eventsFor(ann!)
      for (let i = 0; i < 20; i++) {
        yield* unreblog(bob!, hers.id)
        yield* like(bob!, hers.id, false)
        yield* follow(bob!, ann!, false)
        assert.deepStrictEqual(yield* summaries(ann!), [])
        yield* follow(bob!, ann!)
        yield* like(bob!, hers.id)
        yield* attempt(bob!, { repostOf: hers.id })
      }
      assert.deepStrictEqual(yield* list(ann!), first)
      assert.deepStrictEqual(yield* eventsFor(ann!), told, "no further live events")
    }))

  it.effect("report each edit to people who reposted the post, and each new post to subscribers", () =>
    Effect.gen(function*() {
      const [ann, bob, cid] = yield* people(3)
      yield* follow(cid!, ann!)
      yield* askFor(cid!, ann!)
      const hers = yield* post(ann!)
      yield* post(ann!, { visibility: "direct" })
      const his = yield* post(bob!)
      yield* post(ann!, { replyTo: his.id })
      const ownReply = yield* post(ann!, { replyTo: hers.id })
      assert.deepStrictEqual(yield* summaries(cid!), [
        `status ${ann!.id} ${hers.id}`,
        `status ${ann!.id} ${ownReply.id}`
      ])
      yield* attempt(bob!, { repostOf: hers.id })
      yield* edit(hers.id, "second")
      const [first] = yield* list(bob!, { kinds: ["update"] })
      yield* edit(hers.id, "third")
      const again = yield* list(bob!, { kinds: ["update"] })
      assert.strictEqual(again.length, 1)
      assert.isTrue(again[0]!.id > first!.id)
    }))

  it.effect("disappear when their post is deleted, their sender is suspended, or they are dismissed", () =>
    Effect.gen(function*() {
      const store = yield* NotificationStore
      const [ann, bob] = yield* people(2)
      const hers = yield* post(ann!)
      yield* like(bob!, hers.id)
      const [row] = yield* list(ann!)
      assert.isTrue(yield* store.dismiss(ann!.id, row!.id))
      assert.isFalse(yield* store.dismiss(ann!.id, row!.id))
      yield* like(bob!, hers.id)
      assert.deepStrictEqual(
        yield* summaries(ann!),
        [],
        "repeating the action does not restore a dismissed notification"
      )
      yield* like(bob!, hers.id, false)
      yield* like(bob!, hers.id)
      assert.deepStrictEqual(yield* summaries(ann!), [], "nor does taking it back and repeating it")
      yield* attempt(bob!, { repostOf: hers.id })
      assert.strictEqual((yield* summaries(ann!)).length, 1)
      yield* Database.suspend(bob!)
      assert.deepStrictEqual(yield* summaries(ann!), [])
      yield* Database.suspend(bob!, false)
      yield* Effect.flatMap(PostStore, (posts) => posts.remove(hers.id))
      assert.deepStrictEqual(yield* summaries(ann!), [])
    }))

  it.effect("are deleted when they are old, with the requests of filtered senders who did nothing since", () =>
    Effect.gen(function*() {
      const policies = yield* NotificationPolicyStore
      const sql = yield* SqlClient.SqlClient
      const [ann, bob, eve] = yield* people(3)
      yield* policies.choose(ann!.id, { notFollowing: "filter" })
      const hers = yield* Effect.forEach([1, 2], () => post(ann!))
      for (const fan of [bob!, eve!]) yield* like(fan, hers[0]!.id)
      yield* sql`UPDATE notifications SET created_at = now() - interval '91 days' WHERE account = ${ann!.id}`
      yield* sql`UPDATE notification_requests SET updated_at = now() - interval '91 days' WHERE account = ${
        ann!.id
      } AND from_account = ${bob!.id}`
      yield* like(eve!, hers[1]!.id)
      assert.strictEqual((yield* sweep({ notificationDays: 92 })).notifications, 0)
      assert.strictEqual((yield* sweep({ notificationDays: 90 })).notifications, 2)
      const requests = yield* policies.requests(ann!.id, { ...newest, limit: 10 })
      assert.deepStrictEqual(requests.map(({ from, notifications }) => [from, notifications]), [[eve!.id, 1]])
    }))

  it.effect("follow the policy: they are filtered and can be accepted later, or are never created", () =>
    Effect.gen(function*() {
      const policies = yield* NotificationPolicyStore
      const [ann, bob, cid] = yield* people(3)
      const hers = yield* post(ann!)
      yield* policies.choose(ann!.id, { notFollowing: "filter" })
      yield* like(bob!, hers.id)
      yield* like(cid!, hers.id)
      assert.deepStrictEqual(yield* summaries(ann!), [])
      assert.deepInclude(yield* policies.choices(ann!.id), { notFollowing: "filter", newAccounts: "accept" })
      const [second, first] = yield* policies.requests(ann!.id, newest)
      assert.deepInclude(first, { from: bob!.id, notifications: 1, lastPost: hers.id })
      assert.strictEqual(yield* policies.acceptRequests(ann!.id, [first!.id]), 1)
      const store = yield* NotificationStore
      const samples = (includeFiltered: boolean) =>
        Effect.map(
          store.groups(ann!.id, { ...all, includeFiltered }, newest, groupable),
          (groups) => groups.map(({ sample }) => sample)
        )
      assert.deepStrictEqual(yield* samples(false), [[bob!.id]], "a group does not name a sender who is still filtered")
      assert.deepStrictEqual(yield* samples(true), [[cid!.id, bob!.id]])
      assert.strictEqual(yield* policies.dismissRequests(ann!.id, [second!.id]), 1)
      assert.deepStrictEqual(yield* summaries(ann!), [`favourite ${bob!.id} ${hers.id}`])
      yield* attempt(bob!, { repostOf: hers.id })
      assert.strictEqual((yield* summaries(ann!)).length, 2, "an accepted sender is let through")
      yield* policies.choose(ann!.id, { notFollowing: "drop" })
      yield* attempt(cid!, { repostOf: hers.id })
      assert.strictEqual((yield* summaries(ann!, { includeFiltered: true })).length, 2)
    }))

  it.effect("create one outbox row for each person and statement, which can be claimed at once", () =>
    Effect.gen(function*() {
      const posts = yield* PostStore
      const outbox = yield* OutboxStore
      yield* outbox.claimNotifications(10_000, 60_000)
      const [ann, bob, cid] = yield* people(3)
      const hers = yield* post(ann!)
      yield* posts.setLikes([bob!, cid!].map(({ id }) => ({ postId: hers.id, account: id, liked: true })))
      const rows = yield* outbox.claimNotifications(10_000, 60_000)
      assert.strictEqual(rows.length, 1)
      const ids = (yield* list(ann!)).map((row) => row.id).reverse()
      assert.strictEqual(rows[0]!.owner, ann!.id)
      assert.deepStrictEqual(rows[0]!.task, { _tag: "Notify", accountNo: ann!.no, shard: 1, ids })
    }))

  it.effect("show likes and reposts of one post as a group, on one page", () =>
    Effect.gen(function*() {
      const store = yield* NotificationStore
      const [ann, ...fans] = yield* people(13)
      const one = yield* post(ann!)
      const two = yield* post(ann!)
      for (const fan of fans) yield* like(fan, one.id)
      yield* attempt(fans[0]!, { repostOf: two.id })
      for (const fan of fans.slice(0, 2)) yield* like(fan, two.id)
      const grouped: ReadonlyArray<NotificationKind> = ["favourite", "reblog"]
      const groups = yield* store.groups(ann!.id, all, newest, grouped)
      assert.deepStrictEqual(groups.map((group) => [group.kind, group.object, group.count, group.sample.length]), [
        ["favourite", two.id, 2, 2],
        ["reblog", two.id, 1, 1],
        ["favourite", one.id, 12, 8]
      ])
      const [first] = yield* store.groups(ann!.id, all, { ...newest, limit: 1 }, grouped)
      const rest = yield* store.groups(ann!.id, all, { ...newest, before: first!.pageMinId }, grouped)
      assert.deepStrictEqual(rest.map((group) => group.groupKey), groups.slice(1).map((group) => group.groupKey))
      assert.isEmpty(yield* store.groups(ann!.id, all, { ...newest, before: rest.at(-1)!.pageMinId }, grouped))
      const alone = yield* store.groups(ann!.id, all, newest, [])
      assert.strictEqual(alone.length, 15)
      const { count, groupKey, newestId, sample } = groups[2]!
      assert.deepInclude(yield* store.group(ann!.id, groupKey), {
        count,
        groupKey,
        newestId,
        sample,
        pageMaxId: newestId
      })
      assert.strictEqual((yield* store.groupAccounts(ann!.id, groups[2]!.groupKey, 80)).length, 12)
      assert.isTrue(yield* store.dismissGroup(ann!.id, groups[2]!.groupKey))
      assert.strictEqual((yield* list(ann!)).length, 3)
    }))

  it.effect("check each sender once for the first page of groups, and hide the same senders as `hears`", () =>
    Effect.gen(function*() {
      const [store, sql] = [yield* NotificationStore, yield* SqlClient.SqlClient]
      const [ann, ...fans] = yield* people(9)
      const [popular, other] = [yield* post(ann), yield* post(ann)]
      for (const fan of fans) yield* like(fan, popular.id)
      yield* like(fans[0], other.id)
      const groups = store.groups(ann.id, all, newest, groupable)
      assert.strictEqual((yield* Database.withLookups(["authors"], groups))[1], fans.length + 1)
      const hiding = ["blocks", "mutes", "conversation_mutes"]
      assert.strictEqual((yield* Database.withLookups(hiding, groups))[1], 4, "for the owner, and for no notification")
      assert.deepStrictEqual(yield* Database.withLookups(["authors"], list(ann, { kinds: ["follow"] })), [[], 0])

      const [blocked, blocking, muted, suspended, stillHeard, mutedBefore, ...rest] = fans
      yield* sql`
        INSERT INTO blocks (account, target, account_no, target_no)
        VALUES (${ann.id}, ${blocked.id}, ${ann.no}, ${blocked.no}), (${blocking.id}, ${ann.id}, ${blocking.no}, ${ann.no})`
      const mute = ({ id, no }, notifications, expiresAt = null) => sql`
        INSERT INTO mutes (account, target, account_no, target_no, notifications, expires_at)
        VALUES (${ann.id}, ${id}, ${ann.no}, ${no}, ${notifications}, ${expiresAt})`
      yield* Effect.all([mute(muted, true), mute(stillHeard, false), mute(mutedBefore, true, new Date(0))])
      yield* Database.suspend(suspended)
      const heard = [stillHeard, mutedBefore, ...rest].map(({ id }) => id).toReversed()
      assert.deepStrictEqual((yield* groups).map(({ count, sample }) => [count, sample]), [[heard.length, heard]])
      const byFunction = yield* sql`
        SELECT from_account AS id FROM notifications n WHERE account = ${ann.id} AND hears(account, from_account)
        ORDER BY n.id DESC`
      assert.deepStrictEqual(byFunction.map(({ id }) => id), heard)
    }))

  it.effect("hide a group by one block, mute or muted thread, when its owner has no other", () =>
    Effect.gen(function*() {
      const [store, sql] = [yield* NotificationStore, yield* SqlClient.SqlClient]
      const block = (from, to) =>
        sql`INSERT INTO blocks (account, target, account_no, target_no) VALUES (${from.id}, ${to.id}, ${from.no}, ${to.no})`
      const ways = [
        block,
        (ann, bob) => block(bob, ann),
        (ann, bob) => sql`
          INSERT INTO mutes (account, target, account_no, target_no, notifications)
          VALUES (${ann.id}, ${bob.id}, ${ann.no}, ${bob.no}, true)`,
        (ann, _, id) =>
          sql`INSERT INTO conversation_mutes (account, thread, created_at) VALUES (${ann.id}, ${id}, '2000-01-01')`
      ]
      for (const hide of ways) {
        const [ann, bob] = yield* people(2)
        const { id } = yield* post(ann)
        yield* like(bob, id)
        const groups = store.groups(ann.id, all, newest, groupable)
        assert.lengthOf(yield* groups, 1)
        yield* hide(ann, bob, id)
        assert.isEmpty(yield* groups, String(hide))
      }
    }))

  it.effect(`are paged so that each group appears once, however groups interleave (seed ${seed})`, () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      const store = yield* NotificationStore
      const [ann, ...fans] = yield* people(7)
      const posts = yield* Effect.forEach(fans, () => post(ann!))
      const pairs = Seeded.shuffled(random, fans.flatMap((fan) => posts.map(({ id }) => ({ fan, id })))).slice(0, 24)
      for (const { fan, id } of pairs) {
        yield* like(fan, id)
        if (random.chance(0.2)) yield* like(fan, id, false)
        if (random.chance(0.2)) yield* follow(fan, ann!)
      }
      for (const filter of [all, { ...all, from: fans[0]!.id }]) {
        const wanted = [...new Set((yield* store.page(ann!.id, filter, newest)).map(({ groupKey }) => groupKey))]
        for (const [limit, upwards] of [1, 2, 5, 40].flatMap((size) => [[size, false], [size, true]] as const)) {
          const pages: Array<ReadonlyArray<string>> = []
          for (let query: CursorQuery = { ...newest, limit, upwards }; pages.length <= wanted.length;) {
            const page = yield* store.groups(ann!.id, filter, query, groupable)
            pages.push(page.map(({ groupKey }) => groupKey))
            if (page.length === 0) break
            query = upwards ? { ...query, after: page[0]!.pageMaxId } : { ...query, before: page.at(-1)!.pageMinId }
          }
          const found = (upwards ? pages.toReversed() : pages).flat()
          assert.deepStrictEqual(found, wanted, `${limit} a page, up: ${upwards}`)
          assert.lengthOf(pages, Math.ceil(wanted.length / limit) + 1, "only the last page is short")
        }
      }
    }))

  it.effect(
    `match the current state after random likes, follows, reposts and their undoing (seed ${seed})`,
    () =>
      Effect.gen(function*() {
        const random = Seeded.make(seed)
        const crowd = yield* people(5)
        const posts = yield* Effect.forEach(crowd, (author) => Effect.map(post(author), ({ id }) => ({ id, author })))
        const stands = new Map<string, Set<string>>(crowd.map((person) => [String(person.id), new Set()]))
        const note = (on: boolean, who: AccountRow, what: string) => {
          if (on) stands.get(String(who.id))!.add(what)
          else stands.get(String(who.id))!.delete(what)
        }
        for (let step = 0; step < 150; step++) {
          const [by, on] = [random.pick(crowd), random.chance(0.6)]
          const { author, id } = random.pick(posts)
          if (by === author) continue
          const act = random.pick(["favourite", "follow", "reblog"] as const)
          if (act === "favourite") yield* like(by, id, on)
          else if (act === "follow") yield* follow(by, author, on)
          else yield* on ? attempt(by, { repostOf: id }) : unreblog(by, id)
          note(on, author, `${act} ${by.id} ${act === "follow" ? 0n : id}`)
        }
        for (const person of crowd) {
          assert.deepStrictEqual(
            (yield* summaries(person)).toSorted((a, b) => a < b ? -1 : 1),
            [...stands.get(String(person.id))!].toSorted((a, b) => a < b ? -1 : 1)
          )
        }
      }),
    60_000
  )

  it.effect("are created once when many identical actions happen at the same time", () =>
    Effect.gen(function*() {
      const [ann, bob] = yield* people(2)
      const hers = yield* post(ann!)
      const turns = Array.from({ length: 12 }, (_, i) => i)
      yield* Effect.forEach(turns, (i) => like(bob!, hers.id, i % 3 !== 2), { concurrency: "unbounded", discard: true })
      yield* Effect.forEach(turns, () => like(bob!, hers.id), { concurrency: "unbounded", discard: true })
      assert.deepStrictEqual(yield* summaries(ann!), [`favourite ${bob!.id} ${hers.id}`])
    }))

  it.effect("have a read marker that only moves up, with a version; that of home also moves back", () =>
    Effect.gen(function*() {
      const policies = yield* NotificationPolicyStore
      const [ann] = yield* people(1)
      const set = (lastReadId: bigint) => policies.setMarkers(ann!.id, [{ timeline: "notifications", lastReadId }])
      assert.deepInclude((yield* set(5n))[0], { lastReadId: 5n, version: 1 })
      assert.deepInclude((yield* set(9n))[0], { lastReadId: 9n, version: 2 })
      assert.deepInclude((yield* set(7n))[0], { lastReadId: 9n, version: 2 })
      assert.strictEqual((yield* policies.markers(ann!.id, ["home", "notifications"])).length, 1)
      for (const lastReadId of [9n, 7n]) {
        assert.deepInclude((yield* policies.setMarkers(ann!.id, [{ timeline: "home", lastReadId }]))[0], { lastReadId })
      }
    }))
})
