/** Datacenters that keep only the rows that their people need, seen through their fronts. */
import { assert, describe, it } from "@effect/vitest"
import * as Expiry from "@rookery/datacenters/rows/Expiry"
import * as Limits from "@rookery/domain/Limits"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect, References, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import * as EventStream from "./EventStream.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import * as People from "./People.ts"

type Statuses = ReadonlyArray<People.Status>

const rows = (at: Deployment.Datacenter, query: string) =>
  at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe<Record<string, unknown>>(query)))

const remoteIds = (at: Deployment.Datacenter) =>
  Effect.map(
    rows(at, "SELECT id::text FROM posts WHERE is_remote(id) AND deleted_at IS NULL ORDER BY posts.id"),
    (found) => found.map(({ id }) => id)
  )

const idsOf = (all: ReadonlyArray<{ readonly id: string }>) => all.map(({ id }) => id)

const becomes = <E>(what: string, read: Effect.Effect<unknown, E>, expected: unknown) =>
  People.until(
    `${what} is ${JSON.stringify(expected)}`,
    read,
    (value) => JSON.stringify(value) === JSON.stringify(expected),
    20
  )

const join = Effect.fnUntraced(function*(at: Deployment.Datacenter, name: string) {
  const url = yield* Fronts.serve(at)
  const person = yield* People.soon(`${name} signs up`, People.signUp(url, name))
  const client = People.at(person)
  const get = (path: string) => People.call(`${url}/api/v1${path}`, { token: person.token })
  const list = (path: string) => Effect.map(client.api<Statuses>(path), idsOf)
  return { ...client, ...person, get, list, listen: EventStream.listen(person, "/api/x/stream") }
})

const setUp = Effect.gen(function*() {
  const { all, network } = yield* Deployment.make({
    postgresUrl: inject("postgresUrl"),
    seed: 1,
    datacenters: 3,
    gossip: { rowMillis: 7 * 86_400_000 }
  })
  const [east, west, south] = all as [Deployment.Datacenter, Deployment.Datacenter, Deployment.Datacenter]
  const [ann, bob, cat] = yield* Effect.all([join(east, "ann"), join(west, "bob"), join(south, "cat")], {
    concurrency: 3
  })
  const isReady = `SELECT (SELECT count(*) FROM accounts WHERE username <> '')::int AS people,
    gossip_sends_counts() AS sends, count(*)::int AS asked FROM datacenter_levels`
  for (const at of all) yield* becomes(at.name, rows(at, isReady), [{ people: 3, sends: false, asked: 2 }])
  return { all, network, east, west, south, ann, bob, cat }
})

describe("sparse datacenters", () => {
  it.live(
    "list a notification under each of its types, and page through a long thread of another",
    () =>
      Effect.gen(function*() {
        const { ann, bob, cat, east } = yield* setUp
        const own = yield* ann.post("mine")
        yield* ann.api(`/accounts/${bob.id}/follow`, { body: { notify: true } })
        yield* becomes("bob's followers", bob.list(`/accounts/${bob.id}/followers`), [ann.id])
        const post = yield* bob.post("@ann look", { quoted_status_id: own.id })
        const types = Effect.forEach(
          ["", "types[]=quote", "types[]=status"],
          (query) =>
            Effect.map(
              ann.api<Array<{ type: string }>>(`/notifications?${query}`),
              (all) => all.map(({ type }) => type)
            )
        )
        yield* becomes("the types", types, [["mention"], ["quote"], ["status"]])
        yield* bob.edit(post.id, "look")
        yield* becomes("the types without the mention", types, [["quote"], ["quote"], ["status"]])

        const theirs = yield* bob.post("an answer", { in_reply_to_id: own.id })
        const many = yield* east.run(ManyReplies.insert({ by: ann.id, to: own.id, count: 205 }))
        const direct = yield* cat.post("only for me", { in_reply_to_id: own.id, visibility: "direct" })
        const replies = (query: string) =>
          Effect.map(
            cat.api<{ descendants: Statuses }>(`/statuses/${own.id}/context?${query}`),
            (one) => idsOf(one.descendants)
          )
        yield* becomes("the thread", replies(""), [...many, theirs.id, direct.id])
        assert.deepStrictEqual(yield* replies(`page_size=2&cursor=0-${many[203]}`), [many[204], theirs.id])
        assert.deepStrictEqual(yield* replies(`cursor=${theirs.id}-${theirs.id}`), [direct.id])
      }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
    180_000
  )

  it.live(
    "begin a thread with the same replies, wherever they were written, liked and read (I21)",
    () =>
      Effect.gen(function*() {
        const { ann, bob, cat, east, network, west } = yield* setUp
        const [dan, eve] = [yield* join(east, "dan"), yield* join(west, "eve")]
        const root = yield* ann.post("root")
        const many = yield* east.run(ManyReplies.insert({ by: dan.id, to: root.id, count: 150 }))
        const fay = yield* join(west, "fay")
        yield* People.soon("cat follows", cat.follow(fay.id))
        const [liked, asked, friend, own] = yield* Effect.forEach(
          [bob, eve, fay, cat],
          (one) => one.post("reply", { in_reply_to_id: root.id })
        )
        const answer = yield* People.soon("ann answers", ann.post("answer", { in_reply_to_id: asked.id }))
        for (const fan of [ann, cat, dan, eve]) yield* People.soon("a like", fan.like(liked.id))
        const path = `/statuses/${root.id}/context?order=top`
        const top = (reader) => Effect.map(reader.api(path), ({ descendants }) => idsOf(descendants))
        yield* becomes("the author's order", top(ann), [...idsOf([asked, answer, liked]), ...many, friend.id, own.id])
        const expected = [...idsOf([own, asked, answer, friend, liked]), ...many]
        yield* becomes("a fan's order", top(cat), expected)

        // Pages end among the leading replies and behind them, while a reply of another datacenter becomes liked.
        const paged: Array<string> = []
        for (let next: string | undefined = `${path}&page_size=4`; next !== undefined;) {
          const { json, link } = yield* cat.get(next)
          if (paged.length === 0) yield* Effect.forEach([ann, bob, cat, eve, fay], (fan) => fan.like(many[140]))
          paged.push(...idsOf(json.descendants))
          next = /\/api\/v1([^>]+)>; rel="next"/.exec(link ?? "")?.[1]
        }
        assert.deepStrictEqual(paged, expected)

        network.cut("east", "west")
        yield* People.until("the order is partial", ann.get(`${path}&page_size=1`), ({ isPartial }) => isPartial, 20)
      }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
    180_000
  )

  it.live("store only what their people need, and read the rest from the owners", () =>
    Effect.gen(function*() {
      const { all, ann, bob, cat, east, network, south, west } = yield* setUp
      const [first, second, doomed] = [
        yield* ann.post("first #rooks"),
        yield* ann.post("second"),
        yield* ann.post("doomed")
      ]
      const counts = (of: typeof cat) =>
        Effect.map(
          of.api<People.Status>(`/statuses/${first.id}`),
          (post) => [post.favourites_count, post.replies_count]
        )

      // Reading stores nothing.
      yield* becomes("the profile", cat.list(`/accounts/${ann.id}/statuses`), idsOf([doomed, second, first]))
      assert.deepStrictEqual(yield* cat.list(`/accounts/${ann.id}/statuses?tagged=rooks`), [first.id])
      assert.strictEqual((yield* cat.api<{ statuses_count: number }>(`/accounts/${ann.id}`)).statuses_count, 3)
      assert.deepStrictEqual([yield* remoteIds(west), yield* remoteIds(south)], [[], []])

      // A like writes in two datacenters, and shows at once. So does a reply.
      assert.strictEqual((yield* bob.like(first.id)).favourites_count, 1)
      const reply = yield* bob.post("a reply", { in_reply_to_id: first.id })
      assert.deepStrictEqual(yield* counts(bob), [1, 1])
      yield* becomes("the counters at the owner", counts(ann), [1, 1])
      yield* becomes("the counters elsewhere", counts(cat), [1, 1])
      assert.deepStrictEqual(yield* cat.list(`/statuses/${first.id}/favourited_by`), [bob.id])
      const thread = (id: string) =>
        Effect.map(
          cat.api<{ ancestors: Statuses; descendants: Statuses }>(`/statuses/${id}/context`),
          ({ ancestors, descendants }) => [idsOf(ancestors), idsOf(descendants)]
        )
      assert.deepStrictEqual([yield* thread(first.id), yield* thread(reply.id)], [[[], [reply.id]], [[first.id], []]])
      assert.deepStrictEqual([yield* remoteIds(east), yield* remoteIds(west)], [[reply.id], [first.id]])
      const copies = "SELECT FROM posts UNION ALL SELECT FROM post_counts UNION ALL SELECT FROM post_counts_elsewhere"
      assert.lengthOf(yield* rows(south, `${copies} UNION ALL SELECT FROM remote_likes`), 0)

      // While the owner is unavailable, a post that was read can be liked, and answers say that they are partial.
      yield* cat.list(`/accounts/${ann.id}/statuses`)
      network.cut("east", "south")
      assert.strictEqual((yield* cat.like(second.id)).favourites_count, 1)
      const own = yield* cat.post("still here")
      yield* ann.remove(doomed.id)
      for (const path of ["/timelines/home", `/accounts/${ann.id}/statuses`, `/statuses/${second.id}/context`]) {
        yield* People.until(
          `${path} is partial`,
          cat.get(path),
          ({ isPartial, status }) => status === 200 && isPartial,
          10
        )
      }
      assert.deepStrictEqual(yield* cat.list("/timelines/home"), [own.id])
      network.heal("east", "south")

      // The front still remembers the deleted post, and cannot store it.
      const isDeleted = `SELECT deleted_at IS NOT NULL AS deleted FROM posts WHERE id = ${doomed.id}`
      yield* becomes("the tombstone", rows(south, isDeleted), [{ deleted: true }])
      network.cut("east", "south")
      yield* becomes("the deleted post", Effect.map(cat.status(doomed.id), ({ status }) => status), 404)
      assert.isTrue((yield* Effect.exit(cat.like(doomed.id)))._tag === "Failure")
      network.heal("east", "south")

      // A first follow brings recent posts, without notifications.
      yield* bob.api(`/accounts/${ann.id}/follow`, { body: { notify: true } })
      yield* cat.api("/tags/rooks/follow", { method: "POST" })
      yield* becomes("bob's home", bob.list("/timelines/home"), idsOf([reply, second, first]))
      yield* becomes("the rows in the south", remoteIds(south), idsOf([first, second]))
      assert.deepStrictEqual(yield* bob.notifications, [])
      yield* bob.api(`/accounts/${ann.id}/follow`, { body: { notify: false } })
      const third = yield* ann.post("third")
      yield* becomes("bob's home", bob.list("/timelines/home"), idsOf([third, reply, second, first]))

      // Expiry keeps what somebody has acted on. Older pages come from the owner.
      const list = yield* bob.api<{ id: string }>("/lists", { body: { title: "rooks" } })
      yield* bob.api(`/lists/${list.id}/accounts`, { body: { account_ids: [ann.id] } })
      for (const at of all) yield* at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => Expiry.expireNow(sql, 1)))
      const kept = Effect.forEach(all, remoteIds)
      assert.deepStrictEqual(yield* kept, [[reply.id], [first.id], [second.id]])
      yield* becomes("bob's list", bob.list(`/timelines/list/${list.id}`), idsOf([third, second, first]))
      assert.deepStrictEqual(yield* bob.list(`/timelines/list/${list.id}?min_id=${first.id}&limit=1`), [second.id])
      yield* becomes("cat's home", cat.list("/timelines/home"), idsOf([own, first]))
      yield* cat.follow(ann.id)
      yield* becomes("cat's home", cat.list("/timelines/home"), idsOf([third, own, second, first]))

      // Streams hear of changes of posts whose rows have expired, and repair does not bring the rows back.
      const heard = yield* bob.listen
      yield* ann.edit(third.id, "edited")
      yield* ann.remove(second.id)
      const changes = Effect.map(heard, (events) => events.map(({ event }) => event).filter((one) => one !== "update"))
      yield* becomes("bob's stream", Effect.map(changes, (events) => events.toSorted((a, b) => a.localeCompare(b))), [
        "delete",
        "status.update"
      ])
      assert.include((yield* bob.api<People.Status>(`/statuses/${third.id}`)).content, "edited")
      assert.deepStrictEqual(yield* kept, [[reply.id], [first.id], []])

      // A list needs no follow. Its first member brings recent posts, and later ones get rows.
      const strangers = yield* ann.api<{ id: string }>("/lists", { body: { title: "strangers" } })
      const recent = yield* cat.post("before the list")
      yield* becomes("cat's profile", ann.list(`/accounts/${cat.id}/statuses`), idsOf([recent, own]))
      yield* ann.api(`/lists/${strangers.id}/accounts`, { body: { account_ids: [cat.id] } })
      yield* becomes("the rows in the east", remoteIds(east), idsOf([reply, recent]))
      const later = yield* cat.post("after the list")
      yield* becomes("the rows in the east", remoteIds(east), idsOf([reply, recent, later]))
      yield* becomes("ann's list", ann.list(`/timelines/list/${strangers.id}`), idsOf([later, recent, own]))

      for (const at of all) {
        const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
        assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
      }
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)

  it.live("get the posts of hashtags, lists and groups whose announcements were lost", () =>
    Effect.gen(function*() {
      const { ann, bob, cat, east, network, south, west } = yield* setUp
      const group = yield* ann.api("/../x/groups", {
        body: { username: "class", visibility: "private", joining: "invitation" }
      })
      for (const one of [bob, cat]) {
        yield* ann.api(`/../x/groups/${group.id}/invitations`, { body: { account_id: one.id } })
        yield* People.soon("joining", one.api(`/../x/groups/${group.id}/join`, { method: "POST" }))
      }
      const list = yield* cat.api("/lists", { body: { title: "strangers" } })
      yield* cat.api(`/lists/${list.id}/accounts`, { body: { account_ids: [bob.id] } })
      // More hashtags and more posts than one request carries.
      const tags = Array.from({ length: 101 }, (_, i) => `tag${1_000 + i}`)
      for (const tag of tags) yield* cat.api(`/tags/${tag}/follow`, { method: "POST" })
      const first = yield* People.soon("bob is a member", bob.post("@class before the loss"))
      yield* becomes("cat's home", cat.list("/timelines/home"), [first.id])
      yield* becomes("the backfills", rows(south, "SELECT FROM backfills"), [])

      network.cut("west", "south")
      const many = yield* Effect.forEach(Array(201), (_, i) => bob.post(`post ${i}`))
      const inGroup = yield* bob.post("@class lost")
      network.cut("east", "south")
      const tagged = yield* ann.post(`#${tags.at(-1)}`)
      yield* ann.post("#unfollowed")
      for (const at of [east, west]) {
        yield* becomes("what waits to be sent", rows(at, "SELECT FROM gossip_outbox"), [])
        yield* network.wipe(at.name)
        network.heal(at.name, "south")
      }

      yield* becomes("the rows in the south", remoteIds(south), idsOf([first, ...many, inGroup, tagged]))
      yield* becomes("cat's home", cat.list("/timelines/home"), idsOf([tagged, inGroup, first]))
      yield* becomes("cat's list", cat.list(`/timelines/list/${list.id}?limit=1`), [many.at(-1).id])
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)

  it.live("resume a stream with a post that came late, and whose row has expired since", () =>
    Effect.gen(function*() {
      const { ann, bob, network, west } = yield* setUp
      yield* People.soon("bob follows", bob.follow(ann.id))
      yield* becomes("the backfills", rows(west, "SELECT FROM backfills"), [])
      network.cut("east", "west")
      const late = yield* ann.post("late")
      const postedAt = Date.now()
      yield* Effect.sleep(Limits.clockSkewMillisMax + 500)

      const firstAfter = (cursor, isWanted) =>
        Effect.promise((signal) =>
          new Promise((resolve, reject) => {
            const done = new AbortController()
            const take = (received) => {
              if (!isWanted(received)) return
              resolve(received)
              done.abort()
            }
            const options = { token: bob.token, cursor, signal: AbortSignal.any([signal, done.signal]), take }
            EventStream.read(bob.frontsUrl, { ...options, onOpen: () => {} }).then(reject, reject)
          })
        ).pipe(Effect.timeout("20 seconds"))
      const { id: cursor } = yield* firstAfter(undefined, ({ id }) => id !== undefined)
      network.heal("east", "west")
      yield* becomes("the rows in the west", remoteIds(west), [late.id])
      yield* west.run(SqlClient.SqlClient.use((sql) => Expiry.expireNow(sql, Date.now() - postedAt - 100)))
      assert.deepStrictEqual(yield* remoteIds(west), [])

      // While its owner cannot be reached, the post waits in the cursor.
      network.cut("east", "west")
      const waiting = yield* firstAfter(cursor, ({ id }) => id !== undefined && id !== cursor)
      assert.isUndefined(waiting.event)
      network.heal("east", "west")
      const { data } = yield* firstAfter(waiting.id, ({ event }) => event === "update")
      assert.strictEqual(JSON.parse(data).id, late.id)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")), 180_000)
})
