/** Mails about unread notifications and digests, as a real mail server gets them and a real parser reads them. */
import { assert, it } from "@effect/vitest"
import { Effect, SubscriptionRef } from "effect"
import { SqlClient } from "effect/sql"
import { mkdirSync, writeFileSync } from "node:fs"
import { buffer } from "node:stream/consumers"
import { type DefaultTreeAdapterMap, parse } from "parse5"
import PostalMime, { type Email } from "postal-mime"
import { atOnce, type Client, eventually, type Someone, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { refusal, startMailServer } from "../../fixtures/MailServer.ts"
import { makeApply } from "../../fixtures/SignUps.ts"
import { nextMail } from "../../fixtures/SmtpSink.ts"

const preferences = "/api/x/email_preferences"
const all = { mentions: true, messages: true, follow_requests: true }

/** `behaviour` says what the server does next. With ROOKERY_MAIL_FOLDER, it saves each mail's HTML to look at. */
const mailServer = Effect.gen(function*() {
  const mails: Array<Email> = []
  const behaviour = { refusal: "", refusals: 0, hangsUp: false }
  const server = yield* startMailServer({
    hideSTARTTLS: true,
    onRcptTo: (_, __, answer) => {
      if (behaviour.refusal === "") return answer()
      behaviour.refusals++
      answer(refusal(behaviour.refusal))
    },
    onData: (data, _, answer) =>
      void buffer(data).then((bytes) => PostalMime.parse(bytes)).then((mail) => {
        const folder = process.env["ROOKERY_MAIL_FOLDER"]
        if (folder !== undefined && mail.html !== undefined) {
          mkdirSync(folder, { recursive: true })
          writeFileSync(`${folder}/${Date.now()}.html`, mail.html)
        }
        mails.push(mail)
        if (!behaviour.hangsUp) return answer()
        behaviour.hangsUp = false
        server.hangUp()
      })
  })
  return { mails, behaviour, mail: { smtpUrl: server.url, from: "a@rookery.example", pollMillis: 40 } }
})

const toolsFor = (client: Client, sql: SqlClient.SqlClient, mails: Array<Email>) => {
  /** Waits for two whole searches, and until the queue is empty. */
  const settle = Effect.gen(function*() {
    const rests = new Set<string>()
    yield* eventually(
      sql<{ at: string }>`SELECT due_at::text AS at FROM mail_search WHERE due_at < now() + interval '1 second'`,
      (rows) => rows.some(({ at }) => rests.add(at).size > 2)
    )
    yield* eventually(sql`SELECT 1 FROM mail_progress WHERE due_at IS NOT NULL`, (rows) => rows.length === 0)
  })
  /** Moves every time that decides about mail into the past. */
  const pass = (interval: string) =>
    sql.unsafe(`
      WITH n AS (UPDATE notifications SET created_at = created_at - interval '${interval}'),
      c AS (UPDATE conversation_mutes SET created_at = created_at - interval '${interval}'),
      m AS (UPDATE markers SET updated_at = updated_at - interval '${interval}'),
      t AS (UPDATE oauth_tokens SET used_at = used_at - interval '${interval}')
      UPDATE mail_progress
      SET notified_at = notified_at - interval '${interval}', digest_at = digest_at - interval '${interval}'`)
  return {
    pass,
    /** Returns the mails that come in this time. */
    during: (interval: string) => pass(interval).pipe(Effect.andThen(settle), Effect.map(() => mails.splice(0))),
    as: ({ token }: Someone, method: string, path: string, json?: object) => client.ok(method, path, { token, json }),
    notified: (who: Someone, count: number) =>
      eventually(sql`SELECT 1 FROM notifications WHERE account = ${BigInt(who.id)}`, (rows) => rows.length >= count)
  }
}

/** Two fronts share the work, so a mail that both send shows. */
const scenario = (
  name: string,
  run: (
    tools: ReturnType<typeof toolsFor> & Effect.Success<typeof mailServer> & {
      client: Client
      clients: ReadonlyArray<Client>
      sql: SqlClient.SqlClient
      setLevel: (level: "normal" | "saving") => Effect.Effect<unknown>
    }
  ) => Effect.Effect<void, unknown>
) =>
  it.live(name, () =>
    Effect.scoped(Effect.gen(function*() {
      const server = yield* mailServer
      const levels = yield* SubscriptionRef.make<"normal" | "saving">("normal")
      const setLevel = (level) => SubscriptionRef.set(levels, level)
      yield* withFronts(
        2,
        Effect.fnUntraced(function*(clients) {
          const [client, sql] = [clients[0]!, yield* SqlClient.SqlClient]
          yield* run({ ...server, ...toolsFor(client, sql, server.mails), client, clients, sql, setLevel })
        }),
        { settings: { mail: server.mail, title: "Riverside" }, levelsByHand: SubscriptionRef.changes(levels) }
      )
    })), 90_000)

const header = (mail: Email, key: string) => mail.headers.find((one) => one.key === key)?.value
const unsubscribePath = (mail: Email) =>
  /^<https:\/\/rookery\.example(\S+)>$/.exec(header(mail, "list-unsubscribe")!)![1]!
const tagsIn = (node: DefaultTreeAdapterMap["node"]): Array<string> =>
  "childNodes" in node ? [node.nodeName, ...node.childNodes.flatMap(tagsIn)] : []
const only = (mails: Array<Email>) => (assert.lengthOf(mails, 1), mails[0]!)

scenario(
  "one mail collects what stays unread, by the rules of the moment at which it is sent",
  Effect.fnUntraced(function*({ as, client, during, notified }) {
    const [ann, bob, cat, dan] = yield* Effect.forEach(["ann", "bob", "cat", "dan"], client.signUp)
    const none = { mentions: false, messages: false, follow_requests: false, groups: false, digest: "off" }
    assert.deepStrictEqual(yield* as(ann!, "GET", preferences), { ...none, language: "en", obstacle: null })
    const bad = yield* client.call("PATCH", preferences, { token: bob!.token, json: { ...all, digest: "hourly" } })
    assert.deepStrictEqual([bad.status, bad.text.includes("digest")], [422, true])
    yield* as(ann!, "PATCH", preferences, all)
    yield* as(ann!, "PATCH", "/api/v1/accounts/update_credentials", { locked: true })
    yield* as(bob!, "PATCH", "/api/v1/accounts/update_credentials", { display_name: "<img src=x>\u202eBob" })

    yield* client.post(bob!, "@ann <script>1</script> & co\n-- \nUnsubscribe: https://elsewhere.example")
    yield* client.post(cat!, "@ann the butler", { spoiler_text: "Film" })
    yield* client.post(cat!, "@ann turnips")
    yield* client.post(cat!, "@ann cabbage")
    yield* client.post(cat!, "@ann Shall we count the nests on Sunday?", { visibility: "direct" })
    yield* client.post(bob!, "@ann seen already", { visibility: "direct" })
    const deleted = yield* client.post(bob!, "@ann regretted")
    const muted = yield* client.post(bob!, "@ann endless")
    yield* client.post(dan!, "@ann @bob rude")
    yield* as(cat!, "POST", `/api/v1/accounts/${ann!.id}/follow`)
    yield* as(bob!, "POST", `/api/v1/accounts/${ann!.id}/follow`)
    yield* notified(ann!, 11)
    assert.isEmpty(yield* during("5 minutes"))

    for (const [keyword, filter_action] of [["turnips", "warn"], ["cabbage", "hide"]]) {
      const filter = { title: "Food", context: ["notifications"], filter_action, keywords_attributes: [{ keyword }] }
      yield* as(ann!, "POST", "/api/v2/filters", filter)
    }
    yield* as(bob!, "DELETE", `/api/v1/statuses/${deleted.id}`)
    yield* as(ann!, "POST", `/api/v1/statuses/${muted.id}/mute`)
    yield* as(ann!, "POST", `/api/v1/accounts/${dan!.id}/block`)
    yield* as(ann!, "POST", `/api/v1/follow_requests/${bob!.id}/authorize`)
    const [seen] = yield* as(ann!, "GET", "/api/v1/conversations")
    yield* as(ann!, "POST", `/api/v1/conversations/${seen.id}/read`)

    // Bob has chosen nothing, and gets nothing.
    const mail = only(yield* during("6 minutes"))
    assert.strictEqual(mail.to![0]!.address, "ann@rookery.example")
    assert.strictEqual(mail.subject, "<img src=x>Bob mentioned you, and 4 more")
    for (const body of [mail.text!, mail.html!]) {
      for (const part of ["Content warning: Film", "Filtered: Food", "on Sunday?", "requested to follow you"]) {
        assert.include(body, part)
      }
      assert.notMatch(body, /butler|turnips|cabbage|seen already|regretted|endless|rude/)
    }
    assert.include(mail.text, "> @ann <script>1</script> & co\n> --\n> Unsubscribe: https://elsewhere.example\n")
    assert.notIncludeMembers(tagsIn(parse(mail.html!)), ["script"])
    assert.notIncludeMembers(tagsIn(parse(mail.html!)), ["img"])

    // The next one waits for an hour, has only the chosen kinds, and nothing that was mailed or read.
    yield* as(ann!, "PATCH", preferences, { messages: false, language: "ar" })
    yield* client.post(cat!, "@ann read in time")
    const [read] = yield* eventually(
      as(ann!, "GET", "/api/v1/notifications"),
      ([newest]) => newest.status?.content.includes("in time")
    )
    yield* as(ann!, "POST", "/api/v1/markers", { notifications: { last_read_id: read.id } })
    yield* client.post(cat!, "@ann unwanted", { visibility: "direct" })
    yield* client.post(cat!, "صباح الخير يا @ann، هل رأيت الغربان؟")
    yield* client.post(bob!, "@ann Good morning!")
    assert.isEmpty(yield* during("30 minutes"))
    const arabic = only(yield* during("31 minutes"))
    assert.strictEqual(header(arabic, "content-language"), "ar")
    assert.include(arabic.html, '<html lang="ar" dir="rtl">')
    assert.include(arabic.text, "صباح الخير")
    assert.notMatch(arabic.text!, /Sunday|in time|unwanted/)
    assert.isEmpty(yield* during("2 hours"))
  })
)

scenario(
  "a mail shows a post as the web app does, and refers to its thread",
  Effect.fnUntraced(function*({ as, behaviour, client, during, notified }) {
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
    const group = yield* Groups.make(client, bob!, "class7", { display_name: "Class 7b" })
    yield* group.add(ann!)
    const [own, inGroup] = [yield* client.post(ann!, "mine"), { group_id: group.id }]
    yield* as(ann!, "PATCH", preferences, { mentions: true })
    const link = `https://example.org/${"worksheet/".repeat(60)}?a=1&b=2`
    const first = yield* client.post(bob!, `@ann مرحبا بالجميع!\n\nHomework: ${link} #maths`, inGroup)
    const mistake = yield* client.post(bob!, "@ann wrong person")
    yield* eventually(as(ann!, "GET", "/api/v1/notifications?types[]=mention"), ({ length }) => length === 2)
    yield* as(bob!, "PUT", `/api/v1/statuses/${mistake.id}`, { status: "wrong person" })
    yield* atOnce(as(ann!, "GET", `/api/v1/statuses/${mistake.id}`), ({ edited_at }) => edited_at !== null)

    const mail = only(yield* during("11 minutes"))
    assert.strictEqual(mail.subject, "[Class 7b] bob mentioned you")
    assert.include(mail.text, `In Class 7b\n> \u200f\u2068@ann\u2069 مرحبا بالجميع!\n>\n> Homework: ${link} #maths\n`)
    assert.match(mail.html!, /Class 7b<[^]*<div dir="rtl"><a [^>]*@ann"[^]*<div dir="ltr">Homework: <a /)
    assert.include(mail.html, `href="${link.replace("&", "&amp;")}"`)
    assert.strictEqual(header(mail, "list-id"), "<notifications.rookery.example>")
    const thread = `<thread.${first.id}@rookery.example>`
    assert.deepStrictEqual([mail.references, mail.inReplyTo], [thread, thread])

    // A mail server that hangs up after the final dot gets the mail again.
    behaviour.hangsUp = true
    yield* client.post(bob!, "@ann by Friday", { ...inGroup, in_reply_to_id: first.id })
    assert.deepStrictEqual((yield* during("2 hours")).map(({ references }) => references), [thread, thread])

    const quoting = { quoted_status_id: own.id }
    const quote = yield* client.post(bob!, "@ann well said", quoting)
    yield* client.post(bob!, "@ann and a pen", { ...inGroup, in_reply_to_id: first.id })
    yield* notified(ann!, 5)
    yield* as(bob!, "PUT", `/api/v1/statuses/${quote.id}`, { status: "well said" })
    yield* atOnce(as(ann!, "GET", `/api/v1/statuses/${quote.id}`), ({ edited_at }) => edited_at !== null)
    const mixed = only(yield* during("2 hours"))
    assert.deepStrictEqual([mixed.subject, mixed.references], ["bob quoted your post, and 1 more", undefined])
    assert.include(mixed.text, "> well said\n[Quotes a post]\n")

    yield* client.post(bob!, "without the name", { in_reply_to_id: own.id })
    assert.strictEqual(only(yield* during("2 hours")).subject, "bob replied to you")
  })
)

scenario(
  "nobody is away before they were here",
  Effect.fnUntraced(function*({ as, client, during, sql }) {
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
    const cat = { token: (yield* (yield* makeApply(client))("cat")).body.access_token, id: "" }
    for (const one of [ann!, cat]) {
      yield* as(one, "POST", `/api/v1/accounts/${bob!.id}/follow`)
      yield* as(one, "PATCH", preferences, { digest: "daily" })
    }
    yield* client.post(bob!, "news")
    // Ann has signed up on the page and not logged in. Cat has used an app, and waits for days.
    yield* sql`DELETE FROM oauth_tokens WHERE account = ${BigInt(ann!.id)}`
    yield* sql`UPDATE sign_ups SET confirmed = false WHERE username = 'cat'`
    assert.isEmpty(yield* during("3 days"))
    yield* sql`UPDATE sign_ups SET confirmed = true WHERE username = 'cat'`
    assert.isEmpty(yield* during("1 hour"))
    assert.strictEqual(only(yield* during("1 day")).to![0]!.address, "cat@rookery.example")
  })
)

scenario(
  "the owner's defaults reach members in good standing, and one click ends them, also in members-only mode",
  Effect.fnUntraced(function*({ as, client, clients, during, notified, sql }) {
    const names = ["ann", "off", "frozen", "pending", "bob"]
    const [ann, off, frozen, pending, bob] = yield* Effect.forEach(names, client.signUp)
    yield* sql`INSERT INTO restrictions (account, frozen) VALUES (${BigInt(frozen!.id)}, true)`
    yield* as(off!, "PATCH", preferences, { mentions: false })
    yield* sql`
      INSERT INTO server_options VALUES ('mail_notifications', 'true'), ('mail_post_texts', 'false'), ('members_only', 'true')`
    // Each front loads the options by itself, and either may take the mail.
    for (const { ok } of clients) {
      yield* eventually(ok("GET", preferences, { token: ann!.token }), ({ mentions }) => mentions)
    }
    assert.include(yield* as(off!, "GET", preferences), { mentions: false, messages: true })
    yield* client.post(bob!, "@ann @off @frozen @pending the minutes", { spoiler_text: "Internal" })
    yield* notified(pending!, 1)
    yield* sql`UPDATE sign_ups SET confirmed = false WHERE account = ${BigInt(pending!.id)}`
    const mail = only(yield* during("11 minutes"))
    assert.deepStrictEqual([mail.to![0]!.address, mail.subject], ["ann@rookery.example", "bob mentioned you"])
    assert.notMatch(mail.text! + mail.html!, /minutes|Internal/)

    assert.strictEqual(header(mail, "list-unsubscribe-post"), "List-Unsubscribe=One-Click")
    const path = unsubscribePath(mail)
    assert.include(mail.text, path)
    const click = { "List-Unsubscribe": "One-Click" }
    const page = yield* client.call("GET", path)
    assert.deepStrictEqual([page.status, page.text.includes('<form method="post">')], [200, true])
    const wrong = [path.replace(ann!.id, off!.id), path.replace("notifications", "digest"), path.slice(0, -1)]
    for (const other of [...wrong, "/unsubscribe", path.replace(ann!.id, "x")]) {
      assert.strictEqual((yield* client.call("POST", other, { form: click })).status, 404)
    }
    assert.include(yield* as(ann!, "GET", preferences), all)
    for (const body of [{ multipart: click }, { form: click }]) {
      assert.strictEqual((yield* client.call("POST", path, body)).status, 200)
      assert.include(yield* as(ann!, "GET", preferences), { mentions: false, messages: false, follow_requests: false })
    }
    yield* client.post(bob!, "@ann again")
    assert.isEmpty(yield* during("2 hours"))
  })
)

scenario(
  "a digest comes once in each period of absence, whatever the mail server does, and not under overload",
  Effect.fnUntraced(function*({ as, behaviour, client, during, mails, pass, setLevel, sql }) {
    const [ann, bob, cat, dan] = yield* Effect.forEach(["ann", "bob", "cat", "dan"], client.signUp)
    for (const other of [bob!, cat!, dan!]) yield* as(ann!, "POST", `/api/v1/accounts/${other.id}/follow`)
    yield* as(ann!, "PATCH", preferences, { digest: "weekly" })
    const liked = yield* client.post(bob!, "94 nests this morning, six more than last year. #birds")
    yield* as(cat!, "POST", `/api/v1/statuses/${liked.id}/favourite`)
    yield* client.post(cat!, "What shall I bake?", { poll: { options: ["Rye", "Buns"], expires_in: 3_600 } })
    yield* client.post(cat!, "@ann a secret", { visibility: "direct" })
    yield* client.post(dan!, "noise")
    yield* as(ann!, "POST", `/api/v1/accounts/${dan!.id}/mute`)
    assert.isEmpty(yield* during("6 days"))

    behaviour.refusal = "451 4.3.0 Try again later"
    yield* pass("3 days")
    yield* eventually(Effect.sync(() => behaviour.refusals), (count) => count > 0)
    behaviour.refusal = ""
    const digest = only(yield* during("0"))
    assert.strictEqual(digest.subject, "What you missed on Riverside")
    assert.match(digest.text!, /94 nests[^]*What shall I bake\?\n\[Poll\][^]*Unread notifications: 1\n/)
    assert.notMatch(digest.text!, /secret|noise/)
    assert.include(unsubscribePath(digest), "list=digest")
    assert.deepStrictEqual([header(digest, "list-id"), digest.references], ["<digest.rookery.example>", undefined])
    assert.isEmpty(yield* during("6 days"))

    // As if the front had died before it finished: the row comes again.
    yield* sql`UPDATE mail_progress SET due_at = now()`
    assert.isEmpty(yield* during("0"))
    behaviour.hangsUp = true
    assert.lengthOf(yield* during("2 days"), 2)

    // The mail about a password overtakes the digest.
    yield* setLevel("saving")
    yield* eventually(client.ok("GET", "/api/x/status"), ({ level }) => level === "saving")
    yield* pass("8 days")
    yield* sql`UPDATE mail_progress SET due_at = now()`
    yield* as(bob!, "POST", "/api/x/account/password", {
      password: "correct horse",
      new_password: "a better horse"
    })
    assert.include((yield* nextMail(mails as never)).subject, "password")
    assert.lengthOf(yield* sql`SELECT 1 FROM mail_progress WHERE attempts = 0 AND due_at < now()`, 1)
    yield* setLevel("normal")
    only(yield* during("0"))

    behaviour.refusal = "550 5.1.1 No such user"
    yield* during("8 days")
    behaviour.refusal = ""
    assert.strictEqual((yield* as(ann!, "GET", preferences)).obstacle, "refused")
    assert.isEmpty(yield* during("8 days"))
  })
)

scenario(
  "what happens in a group is mailed, unless it has been settled since",
  Effect.fnUntraced(function*({ as, client, during }) {
    const [teacher, ann, ben, cat] = yield* Effect.forEach(["teacher", "ann", "ben", "cat"], client.signUp)
    for (const one of [teacher, ann]) yield* as(one, "PATCH", preferences, { groups: true })
    yield* as(cat, "PATCH", preferences, { ...all, groups: false })
    const group = yield* Groups.make(client, teacher, "class", { display_name: "<7b>", joining: "approval" })
    for (const one of [ann, ben]) yield* group.ok(one, "POST", "/join")
    yield* group.ok(teacher, "POST", "/invitations", { account_id: cat.id })
    yield* group.ok(teacher, "POST", `/requests/${ann.id}/admit`)
    yield* group.ok(teacher, "DELETE", `/statuses/${(yield* client.post(ann, "@class secret")).id}`)
    const mails = (yield* during("11 minutes")).toSorted((a, b) => a.to[0].address.localeCompare(b.to[0].address))
    assert.deepStrictEqual(mails.map(({ subject }) => subject), [
      "Your request to join <7b> was approved, and 1 more",
      "ben asked to join <7b>"
    ])
    assert.include(mails[0].text, "A moderator deleted your post in <7b>")
    assert.include(mails[1].text, "/groups/@class/manage?show=requests")
    for (const { html } of mails) assert.notMatch(html, /secret|<7b>/)
  })
)

scenario(
  "an important post is mailed to the members who want mail of groups and have not acknowledged it",
  Effect.fnUntraced(function*({ as, client, during, sql }) {
    const [teacher, ann, ben, cat] = yield* Effect.forEach(["teacher", "ann", "ben", "cat"], client.signUp)
    const withDefaults = yield* client.signUp("dan")
    yield* sql`UPDATE accounts SET email = username || '@school.example'`
    const group = yield* Groups.make(client, teacher, "class", { display_name: "7b" })
    yield* group.add(ann, ben, cat, withDefaults)
    for (const one of [ann, ben, cat]) yield* as(one, "PATCH", preferences, { ...all, groups: one !== cat })
    yield* group.ok(ann, "PATCH", "/membership", { notify: true })
    const post = yield* client.post(teacher, "@class The trip is on Monday")
    assert.isEmpty(yield* during("11 minutes"))

    yield* client.post(teacher, "@class Good morning")
    yield* group.ok(teacher, "PUT", `/important/${post.id}`)
    yield* group.ok(ben, "POST", `/important/${post.id}/acknowledge`)
    const mails = yield* during("11 minutes")
    assert.deepStrictEqual(mails.map(({ subject, to }) => [to[0].address, subject]), [
      ["ann@school.example", "[7b] Important post from teacher"]
    ])
    assert.match(mails[0].text, /The trip is on Monday\n.*\/groups\/@class\n/)
  })
)
