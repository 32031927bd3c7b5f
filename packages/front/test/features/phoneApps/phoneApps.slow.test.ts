/** Five phone apps from login to logout, with requests spelled as their source spells them. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { pdf } from "@rookery/testkit/files/Documents"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as QuirkEdits from "../../../src/features/phoneApps/QuirkEdits.ts"
import * as QuirkResponses from "../../../src/features/phoneApps/QuirkResponses.ts"
import * as Quirks from "../../../src/features/phoneApps/Quirks.ts"
import * as PollInput from "../../../src/features/polls/PollInput.ts"
import * as Frames from "../../../src/features/streaming/Frames.ts"
import * as BufferPool from "../../../src/http/BufferPool.ts"
import { eventually, noPages, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { added, fetched, metadataOf, upload } from "../../fixtures/Pictures.ts"
import { keysOf, makeDevice } from "../../fixtures/PushDevice.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const scope = "read write follow push"
const ios = "mastodon://joinmastodon.org/oauth"

const callerOf = (client, token) => (request, body = {}) => {
  const [method, path] = request.split(" ")
  return client.ok(method, `/api/${path}`, { token, ...body })
}

/** Apps that group notifications know no group of mentions. */
const getsSingleReplies = Effect.fnUntraced(function*(client, ann, replier, app) {
  const own = yield* client.post(ann, "mine")
  yield* app(`POST v1/accounts/${replier.id}/follow`)
  yield* app("PATCH v2/notifications/policy", { json: { for_not_followers: "accept" } })
  for (const text of ["one", "two"]) yield* client.post(replier, text, { in_reply_to_id: own.id })
  const from = `account_id=${replier.id}`
  const found = [...yield* app(`GET v1/notifications?${from}`)]
  for (const query of ["", "grouped_types[]=favourite&grouped_types[]=reblog&grouped_types[]=follow"]) {
    found.push(...(yield* app(`GET v2/notifications?${from}&${query}`)).notification_groups)
  }
  assert.deepStrictEqual(
    found.map(({ group_key, type }) => `${type} ${group_key.split("-")[0]}`),
    Array(6).fill("mention ungrouped")
  )
})

/** Each app sends the visibility that it last saw with an edit. Only Ice Cubes lets its user choose another one. */
const editsEveryAudience = Effect.fnUntraced(function*(client, ann, app, script) {
  const edit = ({ id }, visibility) => app(`PUT v1/statuses/${id}`, { json: { status: "Edited", visibility } })
  const post = yield* client.post(ann, "Hasty")
  const root = yield* script(`PUT x/statuses/${post.id}/audience?visibility=private`)
  assert.include(yield* edit(post, post.visibility), { visibility: "private" })
  for (const [audience, visibility] of [["comment", "private"], ["only_me", "direct"]]) {
    const { id } = yield* client.post(ann, "More", { in_reply_to_id: root.id, visibility: audience })
    assert.include(yield* app(`GET v1/statuses/${id}`), { visibility })
    assert.include(yield* edit({ id }, visibility), { audience, visibility })
  }
  return root
})

/** `app` calls as ann in the phone app, and `script` as ann in another program. `encoding` is that of the login. */
const session = (redirect_uri, encoding, story) => () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUpWith("ann", scope)
      const [bob, replier] = [yield* client.signUp("bob"), yield* client.signUp("replier")]
      const send = (path, fields) => client.ok("POST", path, { [encoding]: fields })
      const { client_id, client_secret } = yield* send("/api/v1/apps", {
        client_name: "Phone",
        redirect_uris: redirect_uri,
        scopes: scope
      })
      const browser = makeBrowser(client.base)
      const query = new URLSearchParams({ response_type: "code", client_id, redirect_uri, scope }).toString()
      const back = yield* browser.press(
        yield* browser.logIn(yield* browser.visit(`/oauth/authorize?${query}`), "ann"),
        "allow"
      )
      const code = new URL(back.location).searchParams.get("code")
      const { access_token: token } = yield* send("/oauth/token", {
        grant_type: "authorization_code",
        client_id,
        client_secret,
        redirect_uri,
        code
      })
      const [app, script] = [callerOf(client, token), callerOf(client, ann.token)]
      assert.strictEqual((yield* app("GET v1/accounts/verify_credentials")).id, ann.id)
      for (const [caller, name] of [[app, "missing.png"], [script, "missing.svg"]]) {
        const { header, header_static } = yield* caller(`GET v1/accounts/${bob.id}`)
        assert.deepStrictEqual([header, header_static].map((url) => url.split("/").at(-1)), [name, name])
      }
      yield* Effect.scoped(Effect.gen(() => story({ ann, app, bob, client, script, token })))
      yield* getsSingleReplies(client, ann, replier, app)
      const { id } = yield* editsEveryAudience(client, ann, app, script)
      const json = { status: "Secret", visibility: "direct" }
      const { headers } = yield* client.call("PUT", `/api/v1/statuses/${id}`, { token, json })
      assert.strictEqual(headers.get("x-rookery-error"), "cannot_narrow")
      yield* send("/oauth/revoke", { client_id, client_secret, token })
      assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/home", { token })).status, 401)
    }),
    { web: noPages }
  )

const postWithFile = Effect.fnUntraced(function*(client, by, more = {}) {
  const file = (yield* upload(client, by, pdf(), {}, { filename: "a&b.pdf" })).body
  return yield* client.post(by, "Plan", { media_ids: [(yield* added(client, by)).id, file.id], ...more })
})

const typesOf = (status) => status.media_attachments.map(({ type }) => type)
const linkIn = ({ content }) => /<a href="([^"]+)">📎 a&amp;b\.pdf<\/a>/.exec(content)?.[1].replaceAll("&amp;", "&")

/** Ann's policy must filter bob. */
const opensRequest = Effect.fnUntraced(function*({ app, bob, client, script }) {
  yield* client.post(bob, "@ann hello")
  yield* eventually(app("GET v1/notifications/requests"), (requests) => requests.length === 1)
  const bySender = `GET v1/notifications?account_id=${bob.id}`
  assert.lengthOf(yield* app(bySender), 1)
  assert.isEmpty(yield* app(`${bySender}&include_filtered=false`))
  assert.isEmpty(yield* app("GET v1/notifications"))
  assert.isEmpty(yield* script(bySender))

  const { id } = yield* client.post(bob, "@ann psst", { visibility: "direct" })
  yield* app("POST v1/notifications/clear")
  assert.lengthOf(yield* app("GET v1/notifications/requests"), 1)
  assert.deepStrictEqual((yield* app(bySender)).map(({ status }) => status.id), [id])
})

/** The editor presets the whole seconds from the post to the poll's end, plus `extraSeconds`. */
const keepsPoll = Effect.fnUntraced(function*({ ann, app, bob, client }, extraSeconds, always = {}) {
  const poll = { options: ["a", "b"], multiple: false }
  const question = yield* client.post(ann, "Which?", { poll: { ...poll, expires_in: 86_400, hide_totals: true } })
  const millis = Date.parse(question.poll.expires_at) - Date.parse(question.created_at)
  const preset = Math.floor(millis / 1_000) + extraSeconds
  for (const expires_in of [preset, 3_600]) {
    yield* app(`PUT v1/statuses/${question.id}`, {
      json: { status: "Which one?", poll: { ...poll, expires_in, ...always } }
    })
    const { expires_at, options } = yield* callerOf(client, bob.token)(`GET v1/polls/${question.poll.id}`)
    assert.strictEqual(expires_at === question.poll.expires_at, expires_in === preset)
    assert.isNull(options[0].votes_count)
  }
})

const keepsSensitive = Effect.fnUntraced(function*({ ann, app, client }, always) {
  const { id } = yield* client.post(ann, "Look", { sensitive: true })
  for (const [spoiler_text, sensitive] of [[undefined, true], ["cw", true], [undefined, false]]) {
    const json = { status: "Edited", spoiler_text, ...always }
    assert.include(yield* app(`PUT v1/statuses/${id}`, { json }), { sensitive })
  }
})

it.live(
  "Mastodon for iOS",
  session(ios, "json", function*(cast) {
    const { ann, app, bob, client } = cast
    const edit = ({ id }, more = {}) => app(`PUT v1/statuses/${id}`, {
      json: { status: "Edited", media_attributes: [], poll: { multiple_answers: false }, sensitive: false, ...more }
    })
    const post = yield* postWithFile(client, ann)
    assert.deepStrictEqual(typesOf(yield* edit(post, { media_ids: [post.media_attachments[0].id] })), [
      "image",
      "unknown"
    ])
    assert.deepStrictEqual(typesOf(yield* edit(post)), ["unknown"])
    assert.strictEqual(linkIn((yield* app("GET v1/timelines/home"))[0]), post.media_attachments[1].url)

    const poll = { options: ["a", "b"], expires_in: 3_600 }
    const question = yield* client.post(ann, "Which?", { poll })
    assert.isTrue((yield* edit(question, { poll: { ...poll, multiple_answers: true } })).poll.multiple)
    const longer = yield* edit(question, { poll: { ...poll, expires_in: 6 * 3_600, multiple_answers: true } })
    assert.isAbove(Date.parse(longer.poll.expires_at), Date.now() + 5 * 3_600_000)
    assert.isNull((yield* edit(question)).poll)
    const voted = yield* client.post(ann, "Which?", { poll: { ...poll, expires_in: 25 * 3_600 } })
    yield* callerOf(client, bob.token)(`POST v1/polls/${voted.poll.id}/votes?choices[]=1`)
    for (const sent of [{}, { poll: { ...poll, expires_in: 72 * 3_600, multiple_answers: false } }]) {
      assert.include((yield* edit(voted, sent)).poll, { expires_at: voted.poll.expires_at, votes_count: 1 })
    }
    for (const [sensitive, spoiler_text] of [[false, "cw"], [true, ""]]) {
      assert.include(yield* edit(yield* client.post(ann, "Hi", { spoiler_text: "cw", sensitive })), { spoiler_text })
    }

    const save = (multipart) => app("PATCH v1/accounts/update_credentials", { multipart })
    assert.lengthOf((yield* save({ "fields_attributes[0][name]": "a", "fields_attributes[0][value]": "b" })).fields, 1)
    assert.isEmpty((yield* save({ display_name: "Ann", "fields_attributes[]": "" })).fields)
    yield* app("PATCH v1/notifications/policy", { json: { filter_not_following: true } })
    yield* opensRequest(cast)
  })
)

it.live(
  "Mastodon for Android",
  session("org.joinmastodon.android-auth://callback", "json", function*(cast) {
    const { ann, app, bob, client, script } = cast
    yield* script("PUT v2/notifications/policy", { json: { for_private_mentions: "drop" } })
    const policy = yield* app("GET v1/notifications/policy")
    yield* app("PUT v1/notifications/policy", { json: { ...policy, filter_not_following: true } })
    assert.include(yield* script("GET v2/notifications/policy"), {
      for_not_following: "filter",
      for_private_mentions: "drop"
    })
    yield* script("PUT v2/notifications/policy", { json: { for_private_mentions: "accept" } })
    yield* opensRequest(cast)
    yield* app("PUT v1/notifications/policy", { json: policy })

    const group = yield* Groups.make(client, bob, "club", { display_name: "<Club>" })
    yield* group.ok(bob, "POST", "/invitations", { account_id: ann.id })
    const [{ fallback }] = (yield* app("GET v2/notifications?supported_types[]=mention")).notification_groups
    assert.include(fallback.title, "&lt;Club&gt;")
    assert.strictEqual(fallback.summary, "")
    yield* app(`POST v1/accounts/${group.id}/follow`, { json: { reblogs: true, notify: false } })
    const path = `v1/statuses/${(yield* postWithFile(client, ann, { group_id: group.id })).id}`
    assert.deepStrictEqual((yield* fetched(client, linkIn(yield* app(`GET ${path}`)))).bytes, pdf())
    assert.isUndefined(linkIn(yield* script(`GET ${path}`)))
    const json = { status: "@club Edited", sensitive: false, visibility: "private", language: "en-US" }
    assert.deepStrictEqual(typesOf(yield* script(`PUT ${path}`, { json })), ["image", "unknown"])
    assert.isEmpty(typesOf(yield* app(`PUT ${path}`, { json })))

    const warned = { status: "Look", spoiler_text: "cw", sensitive: false }
    const isSensitive = (caller, more = {}) =>
      Effect.map(
        caller("POST v1/statuses", { json: { ...warned, ...more } }),
        (post) => (post.params ?? post).sensitive
      )
    assert.isTrue(yield* isSensitive(app))
    assert.isTrue(yield* isSensitive(app, { scheduled_at: "2099-01-01T00:00:00Z" }))
    for (const spoiler_text of [undefined, "", " "]) assert.isFalse(yield* isSensitive(app, { spoiler_text }))
    assert.isFalse(yield* isSensitive(script))
    yield* keepsSensitive(cast, { sensitive: false })
    yield* keepsPoll(cast, 0, { hide_totals: false })

    const pages = {
      "/auth/edit": "/settings/account",
      "/auth/password/new": "/forgot-password",
      "/auth/confirmation/new": "/log-in",
      "/terms": "/about",
      "/disputes/strikes/1": "/settings/sanctions",
      "/settings/delete": "/settings/account"
    }
    for (const [from, to] of Object.entries(pages)) {
      const { headers } = yield* Effect.promise(() => fetch(client.base + from, { redirect: "manual" }))
      assert.strictEqual(headers.get("location"), to)
    }
  })
)

it.live(
  "Ice Cubes",
  session("icecubesapp://", "json", function*({ ann, app, bob, client, script, token }) {
    const { auth, p256dh } = keysOf(makeDevice())
    // No alert is on, so nothing is sent.
    const subscribe = "POST v1/push/subscription?" + new URLSearchParams({
      "subscription[endpoint]": "https://push.example/1",
      "subscription[keys][p256dh]": p256dh,
      "subscription[keys][auth]": auth,
      "data[alerts][mention]": "false",
      policy: "all"
    }).toString()
    assert.isNumber((yield* app(subscribe)).id)
    assert.isNumber((yield* app("GET v1/push/subscription")).id)
    assert.isString((yield* script(subscribe)).id)

    const streams = yield* Effect.forEach(
      [token, ann.token],
      (one) => Streams.socket(client.base, `/api/v1/streaming?stream=user&access_token=${one}`)
    )
    const { id, media_attachments: media } = yield* postWithFile(client, ann)
    const updates = yield* Effect.forEach(streams, (stream) => Streams.events(stream, "update", 1))
    assert.deepStrictEqual(updates.map(([{ payload }]) => linkIn(JSON.parse(payload))), [media[1].url, undefined])
    yield* app(`PUT v1/statuses/${id}`, {
      json: { status: "Plan\n\n📎 a&b.pdf B", visibility: "public", media_ids: Groups.idsOf(media) }
    })
    assert.strictEqual((yield* script(`GET v1/statuses/${id}/source`)).text, "Plan B")
    const question = yield* client.post(ann, "Which?", { poll: { options: ["a", "b"], expires_in: 3_600 } })
    yield* callerOf(client, bob.token)(`POST v1/polls/${question.poll.id}/votes?choices[]=1`)
    const { poll } = yield* app(`PUT v1/statuses/${question.id}`, { json: { status: "Which one?", media_ids: [] } })
    assert.include(poll, { expires_at: question.poll.expires_at, votes_count: 1 })
    yield* keepsSensitive({ ann, app, client }, {})

    const message = yield* client.post(bob, "@ann spiders", { visibility: "direct" })
    const filter = yield* script("POST v2/filters", {
      json: { title: "No", context: ["thread"], filter_action: "blur", keywords_attributes: [{ keyword: "spiders" }] }
    })
    yield* app(`PUT v2/filters/${filter.id}`, { json: { title: "Never", filter_action: "warn" } })
    for (const [caller, action] of [[app, "warn"], [script, "blur"]]) {
      assert.strictEqual((yield* caller(`GET v1/statuses/${message.id}`)).filtered[0].filter.filter_action, action)
    }
    const expired = yield* app(`PUT v2/filters/${filter.id}`, { json: { title: "Over", expires_in: "-500" } })
    assert.isAtMost(Date.parse(expired.expires_at), Date.now())
    yield* app("POST v1/statuses", {
      json: { status: "@bob no", visibility: "direct", in_reply_to_id: message.id, media_ids: [] }
    })
    const owner = yield* Staff.member(client, yield* SqlClient.SqlClient, "zoe", "owner")
    yield* callerOf(client, owner.token)(`POST v1/admin/accounts/${bob.id}/action`, { json: { type: "suspend" } })
    yield* client.post(ann, "Note", { visibility: "direct" })
    assert.deepStrictEqual(
      (yield* app("GET v1/conversations")).map(({ accounts, others_gone }) => [Groups.idsOf(accounts), others_gone]),
      [[[ann.id], undefined], [[ann.id], true]]
    )
  })
)

it.live(
  "Tusky",
  session("oauth2redirect://com.keylesspalace.tusky/", "form", function*(cast) {
    const { ann, app, client } = cast
    const path = `v1/statuses/${(yield* postWithFile(client, ann)).id}`
    assert.strictEqual((yield* app(`GET ${path}`)).content, "<p>Plan</p>")
    const json = { status: "Edited", spoiler_text: "", sensitive: false, media_ids: [], media_attributes: [] }
    assert.isEmpty(typesOf(yield* app(`PUT ${path}`, { json })))
    yield* keepsPoll(cast, 1)
    yield* app("PATCH v2/notifications/policy", { form: { for_not_following: "filter" } })
    yield* opensRequest(cast)
  })
)

it.live(
  "Pachli, on a members-only server",
  session("oauth2redirect://app.pachli/", "form", function*(cast) {
    const { app, client, token } = cast
    yield* keepsPoll(cast, 1)
    const owner = yield* Staff.member(client, yield* SqlClient.SqlClient, "zoe", "owner")
    yield* callerOf(client, owner.token)("PATCH x/admin/settings", { json: { members_only: true } })
    const { thumbnail } = yield* eventually(app("GET v2/instance"), ({ members_only }) => members_only)
    const { pathname } = new URL((yield* client.ok("GET", "/.well-known/nodeinfo")).links[0].href)
    assert.deepStrictEqual((yield* client.ok("GET", pathname)).usage, { users: {} })
    assert.isNumber((yield* client.ok("GET", pathname, { token })).usage.users.total)
    assert.strictEqual((yield* client.call("GET", "/.well-known/webfinger?resource=ann@rookery.example")).status, 401)
    const { account } = yield* app("POST v1/statuses", {
      json: { status: "Hi", spoiler_text: "", media_ids: [], media_attributes: [] }
    })
    for (const url of [thumbnail.url, account.header]) {
      assert.include(yield* metadataOf((yield* fetched(client, url)).bytes), { format: "png", width: 600 })
    }
  })
)

it.live("empty and unknown parameters count as missing for every program", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob] = yield* Effect.forEach(["ann", "bob"], client.signUp)
    const script = callerOf(client, ann.token)
    for (const poll of [{}, { multiple: false, multiple_answers: "any" }, { options: [""], expires_in: "" }]) {
      assert.isNull((yield* client.post(ann, "Hi", { poll })).poll)
    }
    assert.lengthOf(yield* script("GET v1/timelines/home?limit="), 3)
    assert.lengthOf(yield* script(`GET v1/accounts/relationships?id[]=&id[]=${bob.id}`), 1)
    assert.isEmpty(yield* script("GET v1/markers?timeline[]=home&timeline[]=notifications&timeline[]=direct"))
    assert.isEmpty((yield* script(`POST v1/reports?account_id=${bob.id}&status_ids[]=&rule_ids[]=`)).status_ids)
    assert.isNull((yield* script(`POST v1/accounts/${bob.id}/follow?languages[]=`)).languages)
    const list = yield* script("POST v1/lists?title=A&replies_policy=")
    assert.strictEqual(list.replies_policy, "list")
    yield* script(`POST v1/lists/${list.id}/accounts?account_ids[]=&account_ids[]=${bob.id}`)
    assert.lengthOf(yield* script(`GET v1/lists/${list.id}/accounts`), 1)
    assert.isEmpty((yield* script("POST v2/filters?title=A&context[]=home&keywords_attributes=")).keywords)
    assert.include(yield* script("PUT v2/notifications/policy?for_not_following="), { for_not_following: "accept" })
    const { id } = yield* client.post(ann, "Which?", { poll: { options: ["a", "b"], expires_in: 3_600 } })
    assert.isNull((yield* script(`PUT v1/statuses/${id}?status=No&media_attributes[]=&poll[options][]=`)).poll)
    for (const privacy of ["private", ""]) {
      const { source } = yield* script(`PATCH v1/accounts/update_credentials?source[privacy]=${privacy}`)
      assert.strictEqual(source.privacy, "private")
    }
  })))

it("an edit on iOS keeps a poll that has ended", () => {
  const post = { media: [], poll: { options: ["a", "b"], expiresAt: 1 } }
  const { poll } = QuirkEdits.translate(
    Quirks.ofApp([ios]),
    { status: "Hi", poll: { multiple_answers: false } },
    post,
    2
  )
  assert.isUndefined(Effect.runSync(PollInput.editOf(PollInput.asReplacement(poll), post.poll, false, 2)))
})

it("the streams of an app share one rewritten frame", () => {
  const frame = Frames.make("update", '{"filter_action":"blur"}')
  const forApp = (uri) => Frames.withQuirks(frame, Quirks.ofApp([uri]))
  assert.include(forApp("icecubesapp://").payload, "warn")
  assert.strictEqual(forApp("icecubesapp://"), forApp("icecubesapp://"))
  assert.strictEqual(forApp(ios), frame)
})

it("a rewritten page returns its buffer to the pool", () => {
  const body = BufferPool.acquire(100_000).fill(" ")
  body.write('{"filter_action":"blur"}')
  const route = QuirkResponses.wrap({ access: {}, handle: () => Effect.succeed({ body, isPooled: true }) })
  Effect.runSync(route.handle({ identity: { quirks: Quirks.ofApp(["icecubesapp://"]) } }))
  assert.strictEqual(BufferPool.acquire(100_000).buffer, body.buffer)
})

it("custom fields that look like a status stay as they are", () => {
  const json = JSON.stringify({ custom: { content: "", media_attachments: [null, { type: "unknown" }] } })
  assert.strictEqual(QuirkResponses.rewritten(Quirks.ofApp([ios]), json), json)
})
