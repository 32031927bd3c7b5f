import { assert, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import { isObjectStored } from "@rookery/store/backup/Dump"
import { sweep } from "@rookery/store/db/Sweep"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { once } from "node:events"
import type { ServerResponse } from "node:http"
import { drain } from "../../fixtures/Background.ts"
import { problems } from "../../fixtures/Contract.ts"
import { withDatacenters } from "../../fixtures/DatacentersFixture.ts"
import { atOnce, type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { outgoing, startSite } from "../../fixtures/LoopbackSite.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import * as Staff from "../../fixtures/Staff.ts"
import * as Streams from "../../fixtures/Streams.ts"

const options = { settings: { linkPreviews: true, outgoing }, limits: SearchAndTrends.limits }

const html = (response: ServerResponse, title: string, picture = "/picture") =>
  response.writeHead(200, { "content-type": "text/html" }).end(
    `<title>${title}</title><meta property="og:image" content="${picture}">
    <meta name="fediverse:creator" content="@ann@rookery.example">`
  )

const startNews = Effect.gen(function*() {
  const picture = yield* Pictures.bytesOf(Pictures.drawn(60, 40).png())
  const state = { isDown: true }
  const site = yield* startSite(({ url }, response) => {
    if (url === "/picture") response.end(picture)
    else if (url === "/short") response.writeHead(301, { location: "/article" }).end()
    else if (url === "/missing") response.writeHead(404).end()
    else if (url === "/flaky" && state.isDown) response.writeHead(503).end()
    else if (url !== "/slow") html(response, `Title of ${url}`, url === "/article" ? "/picture" : "/missing")
  })
  return { ...site, state }
})

const cardOf = (client: Client, id: string, viewer?: Someone) =>
  Effect.map(client.ok("GET", `/api/v1/statuses/${id}`, viewer && { token: viewer.token }), ({ card }) => card)

const jobsDone = (sql: SqlClient.SqlClient) => drain(sql, "link_jobs")

/** Mastodon sends these as empty texts too. */
const realProblems = (entity: string, value: unknown) =>
  problems(entity, value).filter((problem) => !/(?:author|embed)_url must match format/.test(problem))

it.live("fetches a page once, streams its card, follows edits, and keeps its picture while a post shows it", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [site, sql] = [yield* startNews, yield* SqlClient.SqlClient]
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ann.token })
      const edit = (id: string, status: string) =>
        client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status } })
      const secret = yield* client.post(ann, site.url("/secret"), { visibility: "direct" })
      const first = yield* client.post(ann, `Read ${site.url("/article?utm_source=a")}`)
      const second = yield* client.post(bob, site.url("/article#part"), { visibility: "private" })
      const [event] = yield* Streams.events(stream, "status.update", 1)
      const { card, edited_at } = JSON.parse(event!.payload)
      assert.deepInclude(card, {
        url: site.url("/article"),
        title: "Title of /article",
        width: 60,
        height: 40,
        authors: []
      })
      assert.deepStrictEqual([realProblems("PreviewCard", card), edited_at], [[], null])
      yield* jobsDone(sql)
      assert.deepStrictEqual(yield* eventually(cardOf(client, second.id, bob), Boolean), {
        ...card,
        url: site.url("/article#part")
      })
      assert.deepStrictEqual(site.requests, ["site.test/article", "site.test/picture"])
      assert.isNull(yield* cardOf(client, secret.id, ann))
      assert.match(card.image, /^https:\/\/rookery\.example\/media\//)

      const pictureAfterDays = Effect.gen(function*() {
        yield* sql`UPDATE media SET expires_at = expires_at - interval '3 days'`
        yield* sweepMedia
        return (yield* Pictures.fetched(client, card.image)).status
      })
      assert.deepStrictEqual((yield* edit(first.id, `Again ${site.url("/article")}`)).card, card)
      // The edit wins over the fetch that is under way.
      const arrived = once(site.server, "request")
      assert.isNull((yield* edit(first.id, site.url("/slow"))).card)
      const [, slow] = yield* Effect.promise(() => arrived)
      yield* edit(first.id, site.url("/other"))
      html(slow, "Outdated", "/missing")
      assert.deepInclude(yield* eventually(cardOf(client, first.id), Boolean), {
        title: "Title of /other",
        image: null
      })
      assert.strictEqual(yield* pictureAfterDays, 200)
      const mona = yield* client.signUpWith("mona", "read write admin:read")
      yield* sql`UPDATE accounts SET role = 'moderator' WHERE id = ${BigInt(mona.id)}`
      yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, { token: ann.token })
      const json = { account_id: bob.id, status_ids: [second.id] }
      const report = yield* client.ok("POST", "/api/v1/reports", { token: ann.token, json })
      const key = card.image.split("/media/")[1]
      assert.isTrue(yield* isObjectStored(Media.idOf(key), key), "backups include it")
      yield* client.ok("DELETE", `/api/v1/statuses/${second.id}`, { token: bob.token })
      assert.strictEqual(yield* pictureAfterDays, 404)
      const { statuses: [kept] } = yield* client.ok("GET", `/api/v1/admin/reports/${report.id}`, { token: mona.token })
      assert.strictEqual((yield* Pictures.fetched(client, kept.card.image)).status, 200, "a report keeps it")

      const missing = yield* client.post(ann, site.url("/missing"))
      const flaky = yield* client.post(ann, site.url("/flaky"))
      yield* eventually(
        sql`SELECT 1 FROM link_jobs WHERE due_at - now() BETWEEN '20 s' AND '60 s'`,
        (rows) => rows.length === 1
      )
      site.state.isDown = false
      yield* sql`UPDATE link_pages SET expires_at = now()`
      yield* sweep({ notificationDays: 30 })
      assert.lengthOf(yield* sql`SELECT 1 FROM link_pages`, 0)
      yield* sql`UPDATE link_jobs SET due_at = now()`
      yield* jobsDone(sql)
      assert.isNull(yield* cardOf(client, missing.id))
      assert.strictEqual((yield* eventually(cardOf(client, flaky.id), Boolean)).title, "Title of /flaky")
    }), options))

it.live("shows own posts and profiles as each viewer may see them now", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
      yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, { token: ann.token })
      const stream = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: ann.token })
      const hidden = yield* client.post(ann, "för followers $&", { visibility: "private" })
      const open = yield* client.post(ann, "the ending", { spoiler_text: "Spoilers" })
      const [toHidden, toOpen, toAnn] = yield* Effect.forEach(
        [hidden.url, open.url, open.account.url],
        (url) => client.post(bob, `See ${url}`)
      )
      const seen = (viewer?: Someone) =>
        Effect.forEach(
          [toHidden, toOpen, toAnn],
          ({ id }) => Effect.map(cardOf(client, id, viewer), (card) => card && `${card.title}: ${card.description}`)
        )
      assert.deepStrictEqual(yield* seen(ann), ["ann (@ann): för followers $&", "ann (@ann): Spoilers", "ann (@ann): "])
      assert.deepStrictEqual(yield* seen(), [null, "ann (@ann): Spoilers", "ann (@ann): "])
      assert.deepStrictEqual([yield* seen(cat), realProblems("PreviewCard", toOpen.card)], [yield* seen(), []])
      const streamed = (yield* Streams.events(stream, "update", 5)).map(({ payload }) => JSON.parse(payload))
      assert.strictEqual(streamed.find(({ id }) => id === toHidden.id).card.url, hidden.url)
      const repost = yield* client.call("POST", `/api/v1/statuses/${toOpen.id}/reblog`, { token: cat.token })
      assert.deepStrictEqual([repost.body.card, repost.body.reblog.card.url], [null, open.url])
      assert.lengthOf(repost.text.match(/"card":/g)!, 2)
      yield* client.ok("POST", `/api/v1/accounts/${cat.id}/block`, { token: ann.token })
      assert.deepStrictEqual(yield* atOnce(seen(cat), ([, post]) => post === null), [null, null, null])
      yield* client.ok("DELETE", `/api/v1/statuses/${open.id}`, { token: ann.token })
      assert.isNull(yield* cardOf(client, toOpen.id))
    }), options))

it.live("lets shared links trend after their review, lists their posts, and credits their authors", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const [site, sql] = [yield* startNews, yield* SqlClient.SqlClient]
      const [ann, bob, cat] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* client.signUp("cat")]
      const mona = yield* Staff.member(client, sql, "mona", "moderator")
      const json = { attribution_domains: ["site.test"] }
      yield* client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: ann.token, json })
      yield* mona.act(cat, "action", { type: "silence" })
      const url = site.url("/article")
      const ids = [(yield* client.post(ann, url)).id, (yield* client.post(bob, site.url("/short"))).id]
      yield* client.post(bob, url, { visibility: "unlisted" })
      const foreign = yield* client.post(bob, site.url("/other", "foreign.test"))
      yield* client.post(cat, site.url("/other", "foreign.test"))
      yield* jobsDone(sql)
      yield* SearchAndTrends.computeTrends
      assert.deepStrictEqual((yield* eventually(cardOf(client, foreign.id), Boolean)).authors, [])

      const trending = client.ok("GET", "/api/v1/trends/links")
      const [link, ...others] = yield* trending
      assert.deepStrictEqual(
        [link.url, link.history[0].accounts, others, realProblems("TrendsLink", link)],
        [url, "2", [], []]
      )
      assert.strictEqual(link.authors[0].account.id, ann.id)
      const timeline = (query: string) =>
        Effect.map(
          client.ok("GET", `/api/v1/timelines/link?url=${encodeURIComponent(url)}&${query}`),
          (posts) => posts.map(({ id }) => id)
        )
      assert.deepStrictEqual([yield* timeline(""), yield* timeline(`max_id=${ids[1]}`)], [ids.toReversed(), [ids[0]]])
      assert.isEmpty(yield* timeline(`max_id=${ids[0]}`))
      assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/link?url=http://site.test/new")).status, 404)

      const hasty = yield* client.post(ann, url)
      yield* jobsDone(sql)
      yield* eventually(timeline(""), (found) => found.includes(hasty.id))
      yield* client.ok("PUT", `/api/x/statuses/${hasty.id}/audience?visibility=unlisted`, { token: ann.token })
      assert.deepStrictEqual(yield* timeline(""), ids.toReversed())

      const root = "/api/v1/admin/trends/links"
      const decide = (path: string) => client.ok("POST", `${root}/${path}`, { token: mona.token })
      const [candidate] = yield* mona.get(root)
      assert.deepInclude(candidate, { url, requires_review: true })
      assert.deepInclude((yield* mona.get(`${root}/publishers`))[0], { domain: "site.test", requires_review: true })
      yield* decide("publishers/site.test/reject")
      assert.deepStrictEqual([yield* trending, (yield* mona.get(root))[0].trendable], [[], false])
      yield* decide(`${candidate.id}/approve`)
      assert.lengthOf(yield* trending, 1)
      yield* decide(`${candidate.id}/reject`)
      assert.lengthOf(yield* trending, 0)
      yield* client.ok("PUT", `/api/v1/statuses/${ids[1]}`, { token: bob.token, json: { status: "No link" } })
      assert.deepStrictEqual(yield* timeline(""), [ids[0]])
      yield* eventually(sql`SELECT 1 FROM post_links WHERE post_id = ${BigInt(ids[1])}`, (rows) => rows.length === 0)
    }), options))

it.live("tells other datacenters of attribution domains", () =>
  withDatacenters(({ all: [east, west] }) =>
    Effect.gen(function*() {
      const site = yield* startNews
      const [ann, bob] = [yield* east!.client.signUp("ann"), yield* west!.client.signUp("bob")]
      const json = { attribution_domains: ["site.test"] }
      yield* east!.client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: ann.token, json })
      yield* west!.addRemoteAccount(ann, "ann")
      yield* eventually(west!.sql`SELECT 1 FROM attributions`, (rows) => rows.length === 1)
      const { id } = yield* west!.client.post(bob, site.url("/other"))
      assert.strictEqual((yield* eventually(cardOf(west!.client, id, bob), Boolean)).authors[0].account.id, ann.id)
    }), options.settings))
