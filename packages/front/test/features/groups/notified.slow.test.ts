/** Notifications of groups and of decided reports: in lists, counts, streams and push. */
import { assert, it } from "@effect/vitest"
import { kinds, ownKinds } from "@rookery/domain/notifications/Notification"
import { sweep } from "@rookery/store/db/Sweep"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { join, settings, startService } from "../../fixtures/PushService.ts"
import { member } from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const supported = kinds.map((kind) => `supported_types[]=${kind}`).join("&")

const toolsFor = (client: Client) => {
  const api = ({ token }: Someone, method: string, path: string, json?: object) =>
    client.ok(method, `/api/${path}`, { token, json })
  const list = (who: Someone) => api(who, "GET", `v1/notifications?${supported}`)
  /** Oldest first. The count and the grouped list must agree. */
  const told = Effect.fnUntraced(function*(who: Someone) {
    const all = yield* Effect.tap(list(who), readLog(client))
    const { notification_groups: groups } = yield* api(who, "GET", `v2/notifications?${supported}`)
    assert.deepStrictEqual(
      [
        (yield* api(who, "GET", `v1/notifications/unread_count?${supported}`)).count,
        (yield* api(who, "GET", `v2/notifications/unread_count?${supported}`)).count,
        groups.reduce((sum, group) => sum + group.notifications_count, 0)
      ],
      [all.length, groups.length, all.length]
    )
    return all.toReversed().filter(({ type }) => ownKinds.includes(type)).map(({ account, type }) =>
      `${type} ${account.acct}`
    )
  })
  const hears = (who: Someone, ...expected: Array<string>) =>
    Effect.map(told(who), (all) => assert.deepStrictEqual(all, expected))
  return { api, hears, list }
}

it.live("each side hears of a request, an approval, a deleted post and a removal, once", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { api, hears, list } = toolsFor(client)
      const [teacher, aide, ann, ben] = yield* Effect.forEach(["teacher", "aide", "ann", "ben"], (n) => join(client, n))
      const group = yield* Groups.make(client, teacher, "class", { display_name: "7b", joining: "approval" })
      yield* group.add(aide)
      yield* group.ok(teacher, "PUT", `/members/${aide.id}`, { role: "moderator" })
      yield* api(teacher, "PATCH", "v2/notifications/policy", { for_not_following: "drop" })
      const push = yield* startService(client)
      yield* push.subscribe(teacher, "teacher", ownKinds.join(" "))
      yield* push.subscribe(ann, "ann", ownKinds.join(" "))
      yield* push.subscribe(aide, "aide", "follow follow_request")
      const open = (query: string) => Streams.socket(client.base, `/api/v1/streaming?stream=user&${query}`, ann)
      const [ours, mastodons] = [yield* open(supported), yield* open("")]

      // Asking again after a withdrawal is no news. After a rejection it is.
      yield* group.ok(ann, "POST", "/join")
      assert.deepStrictEqual((yield* push.drained).map(({ payload: { body, path, title } }) => [title, body, path]), [
        ["ann asked to join 7b", "@ann", "/groups/@class/manage?show=requests"]
      ])
      const [first] = yield* list(teacher)
      assert.deepInclude(first.group, { id: group.id, display_name: "7b" })
      yield* group.ok(ann, "POST", "/leave")
      yield* hears(teacher)
      yield* group.ok(ann, "POST", "/join")
      assert.deepStrictEqual([Groups.idsOf(yield* list(teacher)), yield* push.titles], [[first.id], []])
      yield* group.ok(aide, "POST", `/requests/${ann.id}/reject`)
      for (const one of [teacher, ann]) yield* hears(one)
      yield* hears(aide, "group.moderator class")
      for (const one of [ann, ben]) yield* group.ok(one, "POST", "/join")
      assert.deepStrictEqual(yield* push.titles, ["teacher: ann asked to join 7b", "teacher: ben asked to join 7b"])
      yield* hears(teacher, "group.request ann", "group.request ben")
      yield* hears(aide, "group.moderator class", "group.request ann", "group.request ben")

      // An app of Mastodon gets a sentence if it can show one, and else nothing. Neither does an earlier front.
      assert.isEmpty(yield* api(teacher, "GET", "v1/notifications"))
      assert.isEmpty((yield* api(teacher, "GET", "v2/notifications")).notification_groups)
      assert.strictEqual((yield* api(teacher, "GET", "v1/notifications/unread_count")).count, 0)
      const [single] = yield* api(teacher, "GET", "v1/notifications?supported_types[]=mention")
      const [grouped] = (yield* api(teacher, "GET", "v2/notifications?supported_types[]=mention")).notification_groups
      assert.deepStrictEqual(
        [single.fallback.title, grouped.fallback, grouped.notifications_count, first.fallback],
        ["ben asked to join 7b", single.fallback, 2, undefined]
      )
      yield* sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(teacher.id)}`
      assert.isEmpty(
        yield* sql`SELECT 1 FROM notifications WHERE shows_staff_notification(account, kind, -object, from_account)`
      )

      yield* api(aide, "POST", `v1/accounts/${ben.id}/mute`)
      yield* hears(aide, "group.moderator class", "group.request ann")
      yield* group.ok(teacher, "PUT", `/members/${aide.id}`, { role: "member" })
      yield* hears(aide)

      yield* group.ok(teacher, "POST", `/requests/${ann.id}/admit`)
      yield* hears(teacher, "group.request ben")
      const [rude, own] = [yield* client.post(ann, "@class secret"), yield* client.post(ann, "@class oops")]
      yield* api(ann, "DELETE", `v1/statuses/${own.id}`)
      yield* group.ok(teacher, "DELETE", `/statuses/${rude.id}`, { reason: "secret" })
      for (const _ of [1, 2]) yield* group.ok(teacher, "POST", "/bans", { account_id: ann.id })
      yield* group.ok(aide, "POST", "/leave")
      yield* hears(aide)
      yield* hears(ann, "group.approval class", "group.post_removal class", "group.removal class")
      const pushed = (yield* push.drained).map(({ payload }) => payload)
      assert.sameMembers(pushed.map(({ title }) => title), [
        "Your request to join 7b was approved",
        "A moderator deleted your post in 7b",
        "You were removed from 7b"
      ])
      assert.notMatch(JSON.stringify([pushed, yield* list(ann)]), /secret|teacher/)
      assert.lengthOf(yield* Streams.events(ours, "notification", 3), 3)
      yield* client.post(ben, "Hello @ann")
      const [only] = yield* Streams.events(mastodons, "notification", 1)
      assert.strictEqual(JSON.parse(only.payload).type, "mention")

      yield* group.ok(teacher, "DELETE")
      for (const one of [teacher, ann]) yield* hears(one)
      const left = Effect.andThen(sweep({ notificationDays: 0 }), sql`SELECT 1 FROM group_events`)
      yield* eventually(left, (rows) => rows.length === 0)
    })), { settings }))

it.live("whoever is given a role, or takes over from a suspended owner, hears of it while they have that role", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { hears, list } = toolsFor(client)
      const mona = yield* member(client, sql, "mona", "moderator")
      const [founder, ann] = yield* Effect.forEach(["founder", "ann"], client.signUp)
      const group = yield* Groups.make(client, founder, "club")
      yield* group.add(ann)
      const appoint = (who: Someone, role: string) => group.ok(founder, "PUT", `/members/${who.id}`, { role })
      yield* mona.act(founder, "action", { type: "suspend" })
      yield* hears(ann, "group.owner club")
      yield* mona.act(founder, "unsuspend")
      yield* hears(ann)

      yield* appoint(ann, "moderator")
      yield* hears(ann, "group.moderator club")
      yield* appoint(ann, "owner")
      yield* hears(ann, "group.owner club")
      const [first] = yield* list(ann)
      yield* appoint(ann, "owner")
      assert.deepStrictEqual(Groups.idsOf(yield* list(ann)), [first.id], "the same role again is no news")
      assert.isEmpty(
        yield* sql`SELECT FROM notifications WHERE account = ${
          BigInt(ann.id)
        } AND shows_own_notification(account, kind, -object)`,
        "a front of 0.11 gets none of them"
      )

      const { link } = yield* group.ok(founder, "POST", "/link")
      assert.deepStrictEqual(link.depends_on, { id: founder.id, username: "founder" })
      yield* appoint(founder, "moderator")
      yield* hears(founder, "sanction.lift founder")
      yield* group.ok(ann, "DELETE", "/link")
      assert.isNull((yield* group.ok(mona, "POST", "/link")).link.depends_on)
    })
  ))

it.live("an invitation passes blocks, mutes and the policy, and a reporter hears of the decision", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { api, hears, list } = toolsFor(client)
      const [teacher, ann, ben, cat, dan] = yield* Effect.forEach(
        ["teacher", "ann", "ben", "cat", "dan"],
        client.signUp
      )
      const group = yield* Groups.make(client, teacher, "class")
      yield* api(ben, "PATCH", "v2/notifications/policy", { for_not_following: "filter" })
      yield* api(cat, "PATCH", "v2/notifications/policy", { for_not_following: "drop" })
      yield* api(dan, "POST", `v1/accounts/${group.id}/mute`)
      const invite = ({ id }: Someone) => group.ok(teacher, "POST", "/invitations", { account_id: id })
      yield* Effect.forEach([ann, ann, ben, cat, dan], invite)
      yield* hears(ann, "group.invitation teacher")
      for (const one of [ben, cat, dan]) yield* hears(one)
      const { summary } = yield* api(ben, "GET", "v2/notifications/policy")
      assert.deepStrictEqual(summary, { pending_requests_count: 1, pending_notifications_count: 1 })
      const [held] = yield* api(ben, "GET", "v1/notifications/requests")
      yield* api(ben, "POST", `v1/notifications/requests/${held.id}/accept`)
      yield* hears(ben, "group.invitation teacher")

      const before = Groups.idsOf(yield* list(ann))
      yield* group.ok(teacher, "DELETE", `/invitations/${ann.id}`)
      yield* hears(ann)
      yield* invite(ann)
      assert.deepStrictEqual(Groups.idsOf(yield* list(ann)), before)
      for (const one of [ann, ben, cat]) yield* group.ok(one, "POST", "/join")
      yield* hears(ann)

      const staff = yield* member(client, sql, "mona", "moderator")
      const post = yield* client.post(cat, "@class rude")
      const report = (by: Someone) => api(by, "POST", "v1/reports", { account_id: cat.id, status_ids: [post.id] })
      const [anns, bens] = [yield* report(ann), yield* report(ben)]
      yield* hears(ann)
      yield* group.ok(teacher, "POST", `/reports/${anns.id}/resolve`)
      yield* hears(ann, "report.decision ann")
      yield* hears(ben)
      for (const { id } of [anns, bens]) {
        yield* api(staff, "POST", `v1/admin/reports/${id}/resolve`, { reason: "secret" })
      }
      yield* hears(ann, "report.decision ann")
      const [decision] = yield* list(ben)
      assert.deepStrictEqual([decision.report.id, decision.report.target_account.id], [bens.id, cat.id])
      assert.notMatch(JSON.stringify(decision), /secret|mona/)
      yield* api(staff, "POST", `v1/admin/reports/${bens.id}/reopen`)
      for (const one of [ben, cat]) yield* hears(one)
    })
  ))
