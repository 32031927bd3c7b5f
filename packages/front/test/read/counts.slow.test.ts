/** A number counts what its list shows, and what nobody can see takes no place in a limit. */
import { assert, it } from "@effect/vitest"
import * as Groups from "@rookery/domain/groups/Groups"
import * as Limits from "@rookery/domain/Limits"
import { kinds } from "@rookery/domain/notifications/Notification"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, type Someone, withFront } from "../fixtures/FrontFixture.ts"
import * as Moderators from "../fixtures/Moderators.ts"

const setUp = Effect.fnUntraced(function*(client: Client) {
  const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
  const get = (path: string) => client.ok("GET", `/api/${path}`, { token: ann.token })
  const act = (by: Someone, path: string, json = {}, method = "POST") =>
    client.ok(method, `/api/${path}`, { token: by.token, json })
  return {
    ann,
    bob,
    cat,
    get,
    act,
    mona: yield* Moderators.make(client),
    hide: (keyword: string, context: string) =>
      act(ann, "v2/filters", {
        title: keyword,
        context: [context],
        filter_action: "hide",
        keywords_attributes: [{ keyword }]
      }),
    /** Makes a group that the others have joined. */
    group: Effect.fnUntraced(function*(owner: Someone, username: string, visibility: string, ...members) {
      const group = yield* act(owner, "x/groups", { username, visibility, joining: "open" })
      for (const member of members) yield* act(member, `x/groups/${group.id}/join`)
      return group
    }),
    /** The lengths of both lists, which their counts must equal. */
    unread: Effect.gen(function*() {
      yield* readLog(client)
      const lists = [yield* get("v1/notifications"), (yield* get("v2/notifications")).notification_groups]
      const counts = [yield* get("v1/notifications/unread_count"), yield* get("v2/notifications/unread_count")]
      assert.deepStrictEqual(counts.map(({ count }) => count), lists.map(({ length }) => length))
      return lists.map(({ length }) => length)
    })
  }
})

it.live("unread notifications leave out what filters, blocks and groups hide", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { act, ann, bob, cat, get, group, hide, unread } = yield* setUp(client)
      yield* client.post(bob, "@ann hello")
      for (let i = 0; i < 2; i++) yield* client.post(bob, "@ann spoiler")
      assert.deepStrictEqual(yield* unread, [3, 3])
      yield* hide("spoiler", "notifications")
      assert.deepStrictEqual(yield* unread, [1, 1])
      assert.deepStrictEqual(yield* get("v1/notifications/unread_count?limit=1"), { count: 1 })

      const club = yield* group(bob, "club", "private", ann)
      for (let i = 0; i < 2; i++) yield* client.post(bob, "@club @ann secret")
      assert.deepStrictEqual(yield* unread, [3, 3])
      yield* act(ann, `x/groups/${club.id}/leave`)
      assert.deepStrictEqual(yield* unread, [1, 1])

      const own = yield* client.post(ann, "mine")
      for (const fan of [bob, cat]) yield* act(fan, `v1/statuses/${own.id}/favourite`)
      assert.deepStrictEqual(yield* unread, [3, 2])
      yield* act(ann, `v1/accounts/${cat.id}/mute`)
      const [likes] = (yield* get("v2/notifications")).notification_groups
      assert.deepStrictEqual([likes.notifications_count, likes.sample_account_ids], [1, [bob.id]])
    })
  ))

it.live("the staff's bell and queues count what their lists show, whoever is suspended or gone", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { act, ann, bob, cat, mona } = yield* setUp(client)
      const sql = yield* SqlClient.SqlClient
      const get = (path: string) => client.ok("GET", `/api/${path}`, { token: mona.token })
      const every = kinds.map((kind) => `types[]=${kind}`).join("&")
      /** Returns the types on the bell, and the lengths of the queues. Apps cannot show a group without its accounts. */
      const waiting = Effect.gen(function*() {
        yield* readLog(client)
        const single = yield* get(`v1/notifications?${every}`)
        assert.deepStrictEqual(yield* get(`v1/notifications/unread_count?${every}`), { count: single.length })
        for (const expand of ["full", "partial_avatars"]) {
          const page = yield* get(`v2/notifications?${every}&expand_accounts=${expand}`)
          const groups = page.notification_groups
          assert.deepStrictEqual(yield* get(`v2/notifications/unread_count?${every}`), { count: groups.length })
          assert.sameMembers(
            [...page.accounts, ...page.partial_accounts ?? []].map(({ id }) => id),
            [...new Set(single.map(({ account }) => account.id))]
          )
          assert.strictEqual(groups.reduce((sum, group) => sum + group.notifications_count, 0), single.length)
        }
        const lists = ["reports", "appeals", "accounts/search?status=pending"]
        const lengths = yield* Effect.forEach(lists, (list) => Effect.map(get(`x/admin/${list}`), (all) => all.length))
        const { appeals, applications, reports } = yield* get("x/admin/overview")
        assert.deepStrictEqual([reports, appeals, applications], lengths)
        assert.strictEqual((yield* get("x/admin/reports/count")).count, reports)
        return [single.map(({ type }) => type), lengths]
      })
      const newcomer = yield* client.signUp("newcomer")
      for (const { id } of [cat, mona]) yield* act(ann, "v1/reports", { account_id: id })
      for (const one of [ann, bob, newcomer]) yield* mona.suspend(one)
      const [sanction] = yield* get(`x/admin/accounts/${bob.id}/sanctions`)
      yield* act(bob, `x/sanctions/${sanction.id}/appeal`, { text: "Please" })
      const expected = [["admin.appeal", "admin.report", "admin.sign_up"], [1, 1, 0]]
      assert.deepStrictEqual(yield* waiting, expected)

      // Rows of another datacenter can arrive before their account.
      yield* sql`
        WITH early AS (INSERT INTO sanctions (account, kind) VALUES (7, 'none') RETURNING id)
        INSERT INTO appeals (sanction, text) SELECT id, 'Early' FROM early`
      yield* sql`INSERT INTO sign_ups (account, approved, confirmed, username) VALUES (8, false, true, 'early')`
      assert.deepStrictEqual(yield* waiting, expected)
    })
  ))

it.live("a group of notifications names none that the list hides", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { act, ann, bob, cat, get, mona } = yield* setUp(client)
      const own = yield* client.post(ann, "mine")
      const like = (fan: Someone) => act(fan, `v1/statuses/${own.id}/favourite`)
      yield* like(bob)
      const [{ group_key, id }] = yield* get("v1/notifications")
      const showsOnlyBob = Effect.forEach(
        ["", `?account_id=${bob.id}`, `/${group_key}`],
        (rest) =>
          Effect.map(get(`v2/notifications${rest}`), ({ notification_groups: [group] }) =>
            assert.deepInclude(group, {
              most_recent_notification_id: Number(id),
              notifications_count: 1,
              sample_account_ids: [bob.id]
            }, rest))
      )
      yield* like(cat)
      yield* mona.suspend(cat)
      yield* showsOnlyBob
      yield* act(ann, `v1/statuses/${own.id}/mute`)
      yield* like(mona)
      yield* showsOnlyBob
    })
  ))

it.live("requests, conversations and groups count what they show", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { act, ann, bob, cat, get, group, hide, mona } = yield* setUp(client)
      const requests = Effect.gen(function*() {
        const list = yield* get("v1/notifications/requests")
        const counts = list.map((one) => Number(one.notifications_count))
        assert.deepStrictEqual((yield* get("v2/notifications/policy")).summary, {
          pending_requests_count: list.length,
          pending_notifications_count: counts.reduce((sum, count) => sum + count, 0)
        })
        return list.map(({ account, last_status }, i) => [account.id, counts[i], last_status.id])
      })
      yield* act(ann, "v2/notifications/policy", { for_not_following: "filter" }, "PATCH")
      const hello = yield* client.post(bob, "@ann hello")
      const [deleted] = [yield* client.post(bob, "@ann oops"), yield* client.post(bob, "@ann spoiler")]
      const spoiler = yield* client.post(cat, "@ann spoiler")
      yield* act(bob, `v1/statuses/${deleted.id}`, {}, "DELETE")
      assert.deepStrictEqual((yield* requests).map(([, count]) => count), [1, 2])
      yield* hide("spoiler", "notifications")
      assert.deepStrictEqual(yield* requests, [[bob.id, 1, hello.id]])
      assert.strictEqual((yield* get("v1/notifications/requests?limit=1")).length, 1)
      yield* act(bob, `v1/statuses/${hello.id}`, {}, "DELETE")
      assert.deepStrictEqual(yield* requests, [])
      yield* act(cat, `v1/statuses/${spoiler.id}`, {}, "DELETE")

      const club = yield* group(ann, "club", "private", bob, cat)
      const unreadPosts = Effect.gen(function*() {
        const { length } = yield* get(`x/groups/${club.id}/timeline`)
        assert.strictEqual((yield* get("x/groups/mine"))[0].membership.unread_count, length)
        return length
      })
      for (const text of ["news", "gossip"]) yield* client.post(bob, `@club ${text}`)
      yield* client.post(cat, "@club more news")
      assert.strictEqual(yield* unreadPosts, 3)
      yield* hide("gossip", "account")
      assert.strictEqual(yield* unreadPosts, 2)

      yield* act(ann, "v2/notifications/policy", { for_not_following: "accept" }, "PATCH")
      yield* act(ann, "v1/accounts/update_credentials", { locked: true }, "PATCH")
      for (const one of [bob, cat]) {
        yield* act(one, `v1/accounts/${ann.id}/follow`)
        yield* client.post(one, "@ann psst", { visibility: "direct" })
      }
      yield* mona.suspend(cat)
      assert.strictEqual(yield* unreadPosts, 1)
      assert.strictEqual((yield* get("v1/accounts/verify_credentials")).source.follow_requests_count, 1)
      assert.deepStrictEqual((yield* get("v1/follow_requests?limit=1")).map(({ id }) => id), [bob.id])
      assert.deepStrictEqual((yield* get("v1/conversations?limit=1")).map(({ accounts }) => accounts[0].id), [bob.id])
    })
  ))

it.live(
  "hidden pins, suspended groups and suspended followees take no place in a limit",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { act, ann, bob, cat, get, group, mona } = yield* setUp(client)
        const sql = yield* SqlClient.SqlClient
        const status = (path: string, method = "POST", json = {}) =>
          Effect.map(client.call(method, `/api/${path}`, { token: ann.token, json }), (answer) => answer.status)
        const club = yield* group(ann, "club", "public", bob)
        const other = yield* group(ann, "other", "public")
        const own = yield* Effect.forEach(Array.from({ length: Limits.pinsMax }), () => client.post(ann, "@club mine"))
        const pinInGroup = ({ id }) => status(`x/groups/${club.id}/pins/${id}`, "PUT")
        const pin = ({ id }) => status(`v1/statuses/${id}/pin`)
        for (const post of [yield* client.post(bob, "@club his"), ...own.slice(1)]) yield* pinInGroup(post)
        for (const post of [yield* client.post(ann, "@other hers"), ...own.slice(1)]) yield* pin(post)
        // Bob and all those whom the counter pretends.
        yield* act(ann, `v1/accounts/${bob.id}/follow`)
        yield* sql`UPDATE readers SET following = ${Limits.followeesMax} WHERE account = ${BigInt(ann.id)}`
        const attempts = Effect.all([pinInGroup(own[0]), pin(own[0]), status(`v1/accounts/${cat.id}/follow`)])
        assert.deepStrictEqual(yield* attempts, [422, 422, 422])
        for (const hidden of [bob, other]) yield* mona.suspend(hidden)
        assert.deepStrictEqual(yield* attempts, [200, 200, 200])
        for (const { id } of [club, ann]) {
          assert.lengthOf(yield* get(`v1/accounts/${id}/statuses?pinned=true`), Limits.pinsMax)
        }

        yield* sql`UPDATE readers SET following = 4 WHERE account = ${BigInt(ann.id)}`
        for (let i = 1; i < Groups.ownedMax; i++) yield* group(ann, `group${i}`, "public")
        assert.strictEqual(yield* status("x/groups", "POST", { username: "last", visibility: "public" }), 403)
      })
    ),
  180_000
)
