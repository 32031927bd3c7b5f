/** A private group's posts reach nobody outside it, on any route or other path (I19). */
import { assert, it } from "@effect/vitest"
import { Effect, References } from "effect"
import { SqlClient } from "effect/sql"
import type { Route } from "../../../src/http/Route.ts"
import { drain } from "../../fixtures/Background.ts"
import { routedWithPages } from "../../fixtures/ContractPaths.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as PushService from "../../fixtures/PushService.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import { smtpSink } from "../../fixtures/SmtpSink.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"
import { unzip } from "../../fixtures/Unzip.ts"

/** Every text of the group has this word. No request has more than its beginning, since answers may repeat requests. */
const secret = "xyzzyplugh"
const searched = "homework"

/** These end the caller's session, make the caller somebody else, or never end. */
const skipped = ["/api/x/stream", "/api/x/account/logins", "/api/x/doctor", "/oauth/revoke", "/log-out"]

const call = (client: Client, by: Someone | undefined, method: string, path: string, json?: object) =>
  client.call(method, path, { ...by && { token: by.token }, json })

/** Fills the parameters of a pattern with all combinations of the values. */
const pathsOf = (pattern: string, values: ReadonlyArray<string>): ReadonlyArray<string> =>
  pattern.includes(":") ? values.flatMap((value) => pathsOf(pattern.replace(/:\w+/, value), values)) : [pattern]

const downloadOf = Effect.fnUntraced(function*(client: Client, { token }: Someone) {
  const { url } = yield* client.ok("POST", "/api/x/account/archive", { token })
  const zip = yield* Effect.promise(async () => await (await fetch(client.base + new URL(url).pathname)).arrayBuffer())
  const files = unzip(Buffer.from(zip))
  return { files, names: [...files.keys()], text: [...files.values()].join("\n") }
})

const streamsOf = Effect.fnUntraced(function*(client: Client, who: Someone, list: string) {
  const names = [
    "user",
    "public",
    "public:local",
    "public:media",
    "direct",
    `hashtag&tag=${searched}`,
    `list&list=${list}`
  ]
  const sockets = yield* Effect.forEach(
    names,
    (name) => Streams.socket(client.base, `/api/v1/streaming?stream=${name}`, who)
  )
  return [...sockets, yield* Streams.serverSent(client.base, "/api/x/stream", who.token)]
})

const story = Effect.fnUntraced(function*(client: Client, mails: ReadonlyArray<unknown>) {
  const sql = yield* SqlClient.SqlClient
  const [teacher, ann, former, outsider, loner] = yield* Effect.forEach(
    ["teacher", "ann", "former", "outsider", "loner"],
    (name) => PushService.join(client, name)
  )
  const staff = yield* Staff.member(client, sql, "stan", "owner")
  const as = (by: Someone, method: string, path: string, json?: object) => client.ok(method, path, { ...by, json })
  const push = yield* PushService.startService(client)
  const group = yield* Groups.make(client, teacher, "class", { joining: "invitation" })
  yield* group.add(ann, former)
  yield* group.ok(former, "PATCH", "/membership", { notify: true })

  // Outsiders are as close to the authors as they can get.
  const lists = new Map<Someone, string>()
  for (const one of [former, outsider, staff]) {
    const list = yield* as(one, "POST", "/api/v1/lists", { title: "School" })
    for (const { id } of [teacher, ann]) yield* as(one, "POST", `/api/v1/accounts/${id}/follow`, { notify: true })
    const sources = [teacher.id, ann.id, loner.id, group.id]
    yield* as(one, "POST", `/api/v1/lists/${list.id}/accounts`, { account_ids: sources })
    yield* as(one, "POST", `/api/v1/tags/${searched}/follow`)
    lists.set(one, list.id)
  }
  const [outside, removed] = yield* Effect.forEach([outsider, former], (one) => streamsOf(client, one, lists.get(one)))
  removed.push(yield* Streams.socket(client.base, `/api/v1/streaming?stream=group&group=${group.id}`, former))

  const text = `${searched} ${secret} #${searched} #${secret} @outsider @former @stan https://school.example/${secret}`
  const picture = yield* Pictures.added(client, ann, { description: secret })
  const first = yield* client.post(ann, `@class ${text}`, { media_ids: [picture.id], spoiler_text: secret })
  const poll = yield* client.post(teacher, text, {
    group_id: group.id,
    poll: { options: [secret, "no"], expires_in: 600 }
  })
  const own = yield* client.post(former, "My answer", { in_reply_to_id: first.id })
  const ownQuote = yield* client.post(former, "My quote", { quoted_status_id: first.id })
  for (const verb of ["favourite", "bookmark"]) yield* as(former, "POST", `/api/v1/statuses/${first.id}/${verb}`)
  yield* as(former, "POST", `/api/v1/polls/${poll.poll.id}/votes`, { choices: [1] })
  yield* as(teacher, "POST", `/api/v1/statuses/${first.id}/favourite`)
  yield* group.ok(teacher, "PUT", `/pins/${first.id}`)
  const [kept] = (yield* as(former, "GET", `/api/v1/statuses/${first.id}`)).media_attachments
  const pictureStatus = (url: string) => Effect.map(Pictures.fetched(client, url), ({ status }) => status)
  assert.deepStrictEqual(yield* Effect.forEach([kept.url, kept.preview_url], pictureStatus), [200, 200])
  for (const reader of [removed[0], removed[6], removed[7], removed[8]]) {
    yield* eventually(Effect.sync(() => Streams.updatesAfter(reader, "")), (ids) => ids.includes(poll.id))
  }
  for (const one of [ann, former, outsider]) {
    yield* as(one, "PATCH", "/api/x/email_preferences", { mentions: true, messages: true, digest: "daily" })
  }
  yield* drain(sql, "outbox")

  yield* group.ok(teacher, "DELETE", `/members/${former.id}`)
  const seen = removed.map(({ received }) => received.length)
  for (const one of [former, outsider]) {
    yield* push.subscribe(one, "outside", "mention status update quote favourite poll")
  }
  yield* push.subscribe(teacher, "inside", "mention")
  const reply = yield* client.post(ann, `@teacher ${text}`, { in_reply_to_id: own.id })
  const quote = yield* client.post(ann, text, { quoted_status_id: own.id })
  yield* as(ann, "POST", `/api/v1/statuses/${own.id}/favourite`)
  yield* as(ann, "PUT", `/api/v1/statuses/${first.id}`, { status: `@class ${text}!`, media_ids: [picture.id] })
  const deleted = [
    yield* client.post(ann, `@class ${text}`),
    yield* client.post(ann, `@teacher ${secret}`, { visibility: "direct" }),
    yield* client.post(loner, secret, { visibility: "private" })
  ]
  for (const { account, id } of deleted) {
    yield* as(account.id === ann.id ? ann : loner, "DELETE", `/api/v1/statuses/${id}`)
  }
  yield* sql`UPDATE polls SET expires_at = now()`
  yield* drain(sql, "outbox")
  const open = yield* client.post(ann, `Open #${searched}`)
  const ids = Groups.idsOf([first, poll, reply, quote, ...deleted])

  const leaks: Array<string> = []
  const check = (where: string, found: string, traces = [secret, picture.id, ...ids]) => {
    const trace = traces.find((one) => found.includes(one))
    if (trace !== undefined) leaks.push(`${where}: ${found.substr(Math.max(0, found.indexOf(trace) - 80), 120)}`)
  }

  for (const readers of [outside, removed]) {
    for (const reader of [readers[0], readers[1], readers[5], readers[6], readers[7]]) {
      yield* eventually(Effect.sync(() => Streams.updatesAfter(reader, "")), (got) => got.includes(open.id))
    }
  }
  for (const [i, { received }] of outside.entries()) check(`the outsider's stream ${i}`, JSON.stringify(received))
  for (const [i, { received }] of removed.entries()) {
    check(`the open stream ${i}`, JSON.stringify(received.slice(seen[i])))
  }

  const pushed = Map.groupBy(yield* push.drained, ({ to }) => to)
  assert.include(JSON.stringify(pushed.get("inside")), secret)
  check("push", JSON.stringify(pushed.get("outside") ?? []))

  yield* sql`
    WITH n AS (UPDATE notifications SET created_at = created_at - interval '2 days'),
      t AS (UPDATE oauth_tokens SET used_at = used_at - interval '2 days')
    UPDATE mail_progress SET notified_at = notified_at - interval '2 days', digest_at = digest_at - interval '2 days'`
  const mailsTo = (name: string) =>
    Effect.sync(() =>
      mails.map((mail) => JSON.stringify(mail)).filter((mail) => mail.includes(`${name}@rookery.example`))
    )
  // A member's digest has the group's posts.
  yield* eventually(mailsTo("ann"), (all) => all.some((mail) => mail.includes("missed") && mail.includes(secret)))
  for (const name of ["former", "outsider"]) {
    check(`mail to ${name}`, (yield* eventually(mailsTo(name), (all) => all.join().includes("missed"))).join())
  }

  for (const url of [kept.url, kept.preview_url, picture.url, first.media_attachments[0].url.split("?")[0]]) {
    assert.strictEqual(yield* pictureStatus(url), 404, url)
  }
  check("the outsider's download", (yield* downloadOf(client, outsider)).text)
  const { text: downloaded } = yield* downloadOf(client, former)
  assert.include(downloaded, "My answer")
  // They know which posts they answered and voted in.
  check("the former member's download", downloaded, [secret, picture.id, reply.id, quote.id])
  const { files, names } = yield* downloadOf(client, ann)
  assert.isTrue(names.some((name) => name.includes(picture.id)))
  assert.deepStrictEqual(JSON.parse(String(files.get("groups.json"))), [
    { account: "class@rookery.example", role: "member", home: true, notify: false, last_read_id: null }
  ])

  yield* SearchAndTrends.index
  yield* SearchAndTrends.computeTrends
  const found = yield* as(teacher, "GET", `/api/v2/search?q=${searched}&type=statuses`)
  assert.includeMembers(Groups.idsOf(found.statuses), [first.id, reply.id])

  const posts = [first.id, own.id, ownQuote.id]
  const valuesFor = ({ pattern }: Route, who: Someone | undefined) => {
    if (pattern.startsWith("/:a")) return []
    if (pattern.startsWith(Groups.path)) return pattern.includes(":status") ? [group.id, first.id] : [group.id]
    if (pattern.includes("/accounts/")) return [group.id, ann.id]
    if (pattern.includes("/polls/")) return [poll.poll.id]
    if (pattern.includes("/list")) return [lists.get(who) ?? "1"]
    if (/\/(?:tags?|hashtag)\//.test(pattern)) return [searched]
    if (/\/(?:statuses|posts)\/:id/.test(pattern)) return posts
    return pattern.includes("media") ? [picture.id] : [first.id]
  }
  const pages = ["@class", "@ann", `tags/${searched}`].flatMap((name) => [`/${name}`, `/${name}.rss`])
    .concat(posts.flatMap((id) => [`/@ann/${id}`, `/@class/${id}`, `/@ann/${id}/embed`, `/users/ann/statuses/${id}`]))
  const queries = [
    `q=${searched}&${posts.map((id) => `id[]=${id}`).join("&")}&account_id=${ann.id}`,
    `pinned=true&q=${secret.slice(0, 5)}&id=${first.id}&status_id=${first.id}`,
    `tagged=${searched}&only_media=true&resolve=true&q=${first.url}&url=${first.url}`
  ]
  const bodies = [
    { status: "Look", in_reply_to_id: first.id, account_id: ann.id, status_ids: [first.id], status_id: first.id },
    { status: "Look", quoted_status_id: first.id, choices: [1] },
    { status: "Look", media_ids: [picture.id], account_ids: [group.id] }
  ]
  // Writes come last, since they may end follows. Those of the staff are about what it may do, and have their own test.
  const routes = routedWithPages.filter(({ pattern }) => !skipped.includes(pattern))
  const [reads, writes] = [true, false].map((isRead) => routes.filter(({ method }) => (method === "GET") === isRead))
  const walk = (name: string, who: Someone | undefined, walked: ReadonlyArray<Route>, expect = check) => {
    const requests = walked.flatMap((route) =>
      (route.pattern === "/:a" ? pages : pathsOf(route.pattern, valuesFor(route, who))).flatMap((path) =>
        route.method === "GET"
          ? (route.doc?.input === undefined ? [""] : queries).map((query) => ({
            method: "GET",
            path: `${path}?${query}`
          }))
          : (route.doc?.input === undefined ? [{}] : bodies).map((body) => ({ method: route.method, path, body }))
      )
    )
    return Effect.forEach(
      requests,
      ({ body, method, path }) =>
        Effect.map(call(client, who, method, path, body), ({ status, text: answer }) => {
          if (status === 500) leaks.push(`${name}: ${method} ${path} failed`)
          const asked = path + JSON.stringify(body)
          expect(
            `${name}: ${method} ${path}`,
            answer,
            [secret, picture.id, ...ids].filter((one) => !asked.includes(one))
          )
        }),
      { concurrency: 4, discard: true }
    )
  }

  // The walk finds the posts if the caller may see them.
  const shown = new Set<string>()
  yield* walk("member", teacher, reads.filter(({ role }) => role === undefined), (where, answer) => {
    if (answer.includes(secret)) shown.add(where.split("?")[0].replaceAll(/\d{6,}/g, ":id"))
  })
  assert.isAtLeast(shown.size, 12, [...shown].join("\n"))

  const review = "/api/x/admin/groups/:id/timeline"
  yield* walk("staff", staff, reads.filter(({ pattern }) => pattern !== review))
  yield* walk(
    "staff",
    staff,
    writes.filter(({ pattern, role }) => role === undefined && !pattern.startsWith(Groups.path))
  )
  for (const [name, who] of [["former member", former], ["outsider", outsider], ["anonymous", undefined]]) {
    yield* walk(name, who, reads)
    yield* walk(name, who, writes)
  }
  assert.deepStrictEqual(leaks, [])
  const after = yield* as(teacher, "GET", `/api/v1/statuses/${first.id}`)
  // The former member could take back their like and their reply, and nobody could add anything.
  assert.deepInclude(after, { favourites_count: 1, reblogs_count: 0, replies_count: 0 })
})

it.live(
  "outsiders, former members, visitors and the staff find no trace of a private group's posts",
  () =>
    Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
      withFront((client) => story(client, mails), {
        settings: { ...PushService.settings, mail: { smtpUrl: url, from: "a@rookery.example", pollMillis: 100 } },
        limits: SearchAndTrends.limits
      }))).pipe(Effect.provideService(References.MinimumLogLevel, "Warn")),
  180_000
)
