/** Important posts: who is notified, who acknowledges, the limits, and what ends a marking. */
import { assert, it } from "@effect/vitest"
import { membersMax, perDayMax, refusals } from "@rookery/domain/groups/ImportantPosts"
import { sweep } from "@rookery/store/db/Sweep"
import { sweepGroups } from "@rookery/store/groups/GroupSweep"
import { ownRecords } from "@rookery/store/transfer/OwnRecordsPostgres"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { TestClock } from "effect/testing"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { join, settings, startService } from "../../fixtures/PushService.ts"
import * as Streams from "../../fixtures/Streams.ts"

const toolsFor = (client: Client, group: Effect.Success<ReturnType<typeof Groups.make>>, teacher: Someone) => {
  const api = ({ token }: Someone, method: string, path: string, json?: object) =>
    client.ok(method, `/api/${path}`, { token, json })
  return {
    api,
    mark: ({ id }) => group.ok(teacher, "PUT", `/important/${id}`),
    /** As a Mastodon app asks. The grouped list must agree. */
    told: Effect.fnUntraced(function*(who: Someone) {
      const describe = (all) => all.map(({ important, type }) => important ? `important ${type}` : type)
      const single = describe(yield* api(who, "GET", "v1/notifications"))
      assert.deepStrictEqual(describe((yield* api(who, "GET", "v2/notifications")).notification_groups), single)
      return single
    }),
    onTop: (who: Someone) =>
      Effect.map(group.ok(who, "GET", "/important"), ({ important, statuses }) => {
        assert.deepStrictEqual(Groups.idsOf(statuses), important.map(({ status_id }) => status_id))
        return important.flatMap(({ acknowledged, status_id }) => acknowledged ? [] : [status_id])
      }),
    waiting: ({ id }, query = "") =>
      Effect.map(
        group.ok(teacher, "GET", `/important/${id}/waiting${query}`),
        ({ accounts, asked_count, waiting_count }) =>
          `${waiting_count}/${asked_count} ${accounts.map(({ acct }) => acct).join(" ")}`
      ),
    pins: Effect.map(group.ok(teacher, "GET", "/timeline?pinned=true"), Groups.idsOf)
  }
}

it.live("reaches each member once, as their blocks and mutes allow, and stays until they acknowledge it", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const [teacher, ann, bell, named, blocker, muter, late] = yield* Effect.forEach(
        ["teacher", "ann", "bell", "named", "blocker", "muter", "late"],
        (name) => join(client, name)
      )
      const group = yield* Groups.make(client, teacher, "class")
      const { api, mark, onTop, pins, told, waiting } = toolsFor(client, group, teacher)
      yield* group.add(ann, bell, named, blocker, muter)
      yield* group.ok(bell, "PATCH", "/membership", { notify: true })
      yield* api(ann, "PATCH", "v2/notifications/policy", { for_not_following: "drop" })
      yield* api(blocker, "POST", `v1/accounts/${teacher.id}/block`)
      yield* api(muter, "POST", `v1/accounts/${group.id}/mute`)
      const post = yield* client.post(teacher, "@class The trip is on Monday, @named")
      const path = `/important/${post.id}`
      const [rung] = yield* api(bell, "GET", "v1/notifications")
      yield* api(named, "POST", "v1/notifications/clear")
      const push = yield* startService(client)
      for (const [name, one] of Object.entries({ teacher, ann, bell, named, blocker, muter })) {
        yield* push.subscribe(one, name, "status")
      }
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", ann)

      const statusOf = (who, method, route) => Effect.map(group.call(who, method, route), ({ status }) => status)
      const outside = yield* client.post(teacher, "Not in the group")
      assert.strictEqual(yield* statusOf(teacher, "PUT", `/important/${outside.id}`), 404)
      assert.strictEqual(yield* statusOf(ann, "POST", `${path}/acknowledge`), 404)
      yield* Effect.all([mark(post), mark(post)], { concurrency: 2 })
      for (
        const [who, method, route] of [
          [ann, "PUT", path],
          [ann, "DELETE", path],
          [ann, "GET", `${path}/waiting`],
          [late, "GET", "/important"],
          [late, "POST", `${path}/acknowledge`]
        ] as const
      ) assert.strictEqual(yield* statusOf(who, method, route), 403, `${method} ${route}`)

      assert.sameDeepMembers(
        (yield* push.drained).map(({ payload, to }) => [to, payload.title, payload.path]),
        ["ann", "bell", "named"].map((to) => [to, "Important post from teacher", "/groups/@class"])
      )
      const [live] = yield* Streams.events(stream, "notification", 1)
      assert.deepInclude(JSON.parse(live.payload), { type: "status", important: true })
      assert.deepStrictEqual(
        yield* Effect.forEach([ann, bell, named, blocker, muter], told),
        [["important status"], ["important status"], ["important mention"], [], []]
      )
      assert.isTrue(BigInt((yield* api(bell, "GET", "v1/notifications"))[0].id) > BigInt(rung.id))
      assert.deepStrictEqual(yield* pins, [post.id])
      assert.deepStrictEqual(yield* Effect.forEach([ann, muter, teacher], onTop), [[post.id], [post.id], []])
      assert.strictEqual(yield* waiting(post), "5/5 muter blocker named bell ann")
      assert.strictEqual(yield* waiting(post, `?limit=2&max_id=${blocker.id}`), "5/5 named bell")
      assert.strictEqual(yield* waiting(post, `?limit=2&min_id=${bell.id}`), "5/5 blocker named")

      // An edit asks nobody again. Those who join later are asked, without a notification.
      for (const _ of [1, 2]) yield* group.ok(ann, "POST", `${path}/acknowledge`)
      yield* api(teacher, "PUT", `v1/statuses/${post.id}`, { status: "@class The trip is on Tuesday, @named" })
      yield* group.add(late)
      yield* group.ok(bell, "POST", "/leave")
      yield* group.ok(teacher, "POST", "/bans", { account_id: blocker.id })
      assert.deepStrictEqual([yield* onTop(ann), yield* onTop(late)], [[], [post.id]])
      assert.deepStrictEqual([yield* told(late), yield* told(bell), yield* push.titles], [[], [], []])
      assert.strictEqual(yield* waiting(post), "3/4 late muter named")

      // Marking it anew does.
      yield* group.ok(teacher, "DELETE", path)
      assert.deepStrictEqual([yield* onTop(late), yield* told(ann), yield* pins], [[], ["status"], [post.id]])
      yield* mark(post)
      assert.deepStrictEqual([yield* onTop(ann), yield* told(ann)], [[post.id], ["important status"]])
      assert.lengthOf(yield* push.titles, 2)
      yield* api(teacher, "DELETE", `v1/statuses/${post.id}`)
      assert.deepStrictEqual([yield* onTop(ann), yield* told(ann)], [[], []])
    })), { settings }))

it.live("ends with its pin or its group, and has limits", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [teacher, ann, ben] = yield* Effect.forEach(["teacher", "ann", "ben"], client.signUp)
    const group = yield* Groups.make(client, teacher, "class", { visibility: "public" })
    const { mark, onTop, pins, told, waiting } = toolsFor(client, group, teacher)
    yield* group.add(ann, ben)
    const refusalOf = ({ id }) =>
      Effect.map(group.call(teacher, "PUT", `/important/${id}`), ({ body, status }) => status === 422 && body.error)
    const count = (table) => Effect.map(sql`SELECT 1 FROM ${sql(table)}`, ({ length }) => length)

    const bens = yield* client.post(ben, "@class I found the key")
    yield* mark(bens)
    assert.deepStrictEqual([yield* waiting(bens), yield* told(ben)], ["1/1 ann", []])
    yield* group.ok(ann, "POST", `/important/${bens.id}/acknowledge`)
    const exported = yield* ownRecords(sql, BigInt(ann.id), { file: "acknowledged_posts.json", after: 0n, limit: 10 })
    assert.deepStrictEqual(exported.map(({ values }) => values.post_id), [bens.id])
    yield* group.ok(teacher, "POST", "/bans", { account_id: ben.id })
    assert.deepStrictEqual([yield* told(ann), yield* count("acknowledgements")], [["status"], 0])

    const posts = yield* Effect.forEach([1, 2, 3, 4, 5, 6], (n) => client.post(teacher, `@class Notice ${n}`))
    const [first, ...others] = posts
    yield* mark(first)
    yield* group.ok(teacher, "DELETE", `/pins/${first.id}`)
    yield* group.ok(teacher, "PUT", `/pins/${first.id}`)
    assert.isEmpty(yield* onTop(ann))

    // Markings that have ended count, and requests at the same time do not get past the limit.
    const refused = (yield* Effect.forEach(others, refusalOf, { concurrency: 5 })).filter(Boolean)
    assert.lengthOf(refused, others.length - (perDayMax - 2))
    for (const error of refused) assert.include(error, refusals.TooOften)
    yield* sweep({})
    assert.strictEqual(yield* count("important_posts"), perDayMax)
    yield* sql`UPDATE important_posts SET created_at = created_at - interval '25 hours'`
    yield* sweep({})
    assert.strictEqual(yield* count("important_posts"), perDayMax - 2)

    const pinned = yield* pins
    const [fifth, sixth] = others.filter(({ id }) => !pinned.includes(id))
    yield* mark(fifth)
    assert.include(yield* refusalOf(sixth), refusals.TooManyPins)
    const setMembers = (total) => sql`UPDATE authors SET followers = ${total} WHERE account = ${BigInt(group.id)}`
    yield* setMembers(membersMax + 1)
    assert.include(yield* refusalOf(first), refusals.TooLarge)
    yield* setMembers(membersMax)
    yield* mark(first)
    assert.lengthOf(yield* onTop(ann), 5)

    yield* group.ok(ann, "POST", `/important/${first.id}/acknowledge`)
    yield* group.ok(teacher, "DELETE")
    yield* eventually(sql`SELECT 1 FROM accounts WHERE id = ${BigInt(group.id)}`, (rows) => rows.length === 0)
    // The sweep leaves a group alone in its first minute.
    yield* Effect.provide(Effect.andThen(TestClock.setTime(Date.now() + 120_000), sweepGroups(sql)), TestClock.layer())
    assert.deepStrictEqual(yield* Effect.forEach(["important_posts", "acknowledgements"], count), [0, 0])
  })))
