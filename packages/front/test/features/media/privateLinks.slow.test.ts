/** Tests that a picture needs a link that expires, unless everybody may read its post. */
import { assert, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import * as MediaLinks from "../../../src/features/membersOnly/MediaLinks.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { added, fetched } from "../../fixtures/Pictures.ts"

const [refused, privately, publicly] = ["404 private, no-store", "200 private, no-cache", `200 ${Media.cacheControl}`]

const bare = (url: string): string => url.split("?")[0]!
const linksOf = ({ preview_url, url }): ReadonlyArray<string> => [url, preview_url]
const linksIn = ({ media_attachments }): ReadonlyArray<string> => media_attachments.flatMap(linksOf)

const answerAt = (client: Client, url: string, headers: Record<string, string> = {}) =>
  Effect.map(fetched(client, url, headers), (reply) => `${reply.status} ${reply.headers.get("cache-control")}`)

/** The link that the server gave for the same object 13 hours ago. */
const expired = Effect.fnUntraced(function*(url: string) {
  const secrets = yield* (yield* InstanceStore).secrets("media links", () => assert.fail("the front makes the secret"))
  const earlier = MediaLinks.ofSecrets(() => secrets, () => Date.now() - 13 * 3_600_000)
  return `${bare(url)}?${earlier.queryFor(bare(url).split("/media/")[1]!)}`
})

const needSignatures = Effect.fnUntraced(function*(client: Client, urls: ReadonlyArray<string>) {
  assert.isNotEmpty(urls)
  for (const url of urls) {
    const tries = yield* Effect.forEach([url, bare(url), yield* expired(url)], (one) => answerAt(client, one))
    assert.deepStrictEqual(tries, [privately, refused, refused], url)
  }
})

it.live("messages and followers-only posts have expiring links wherever they are shown", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
    yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, bob)
    yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, ann)
    for (const visibility of ["private", "direct"]) {
      const [first, second] = [yield* added(client, ann), yield* added(client, ann)]
      const post = yield* client.post(ann, "@bob Look", { visibility, media_ids: [first.id] })
      const path = `/api/v1/statuses/${post.id}`
      const edited = yield* client.ok("PUT", path, {
        token: ann.token,
        json: { status: "@bob", media_ids: [second.id] }
      })
      const notifications = yield* eventually(
        client.ok("GET", "/api/v1/notifications?types[]=mention", bob),
        ([newest]) => newest?.status.id === post.id
      )
      const shown = [post, edited, notifications[0].status, ...yield* client.ok("GET", `${path}/history`, bob)]
      yield* needSignatures(client, [...new Set([...linksOf(first), ...shown.flatMap(linksIn)])])
      const [url, preview] = linksIn(edited) as [string, string]
      assert.strictEqual(yield* answerAt(client, bare(url) + new URL(preview).search), refused)
      const withCopy = { "if-none-match": (yield* fetched(client, url)).headers.get("etag")! }
      assert.strictEqual(yield* answerAt(client, bare(url), withCopy), refused)
      assert.strictEqual(yield* answerAt(client, url, withCopy), "304 private, no-cache")
      // Its author can redraft it, and nobody gains access by that.
      yield* needSignatures(client, linksIn(yield* client.ok("DELETE", path, ann)))
    }
  })))

it.live("an upload's links expire until its post is public, and again after a redraft as a message", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const ann = yield* client.signUp("ann")
    const media = yield* added(client, ann)
    yield* needSignatures(client, linksOf(media))
    const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
    const later = yield* client.post(ann, "Later", { media_ids: [media.id], scheduled_at })
    yield* needSignatures(client, linksIn(later))
    yield* client.ok("DELETE", `/api/v1/scheduled_statuses/${later.id}`, ann)

    for (const visibility of ["public", "unlisted"]) {
      const post = yield* client.post(ann, "Now", { visibility, media_ids: [media.id] })
      const path = `/api/v1/statuses/${post.id}`
      for (const shown of [post, ...yield* client.ok("GET", `${path}/history`)]) {
        assert.deepStrictEqual(linksIn(shown), linksOf(media).map(bare))
      }
      for (const url of [bare(media.url), media.url, yield* expired(media.url)]) {
        assert.strictEqual(yield* answerAt(client, url), publicly, url)
      }
      yield* client.ok("DELETE", path, ann)
      assert.strictEqual(yield* answerAt(client, bare(media.url)), privately, "apps redraft with the post's links")
    }
    const message = yield* client.post(ann, "For me", { visibility: "direct", media_ids: [media.id] })
    yield* needSignatures(client, linksIn(message))
    yield* needSignatures(client, linksIn(yield* client.ok("DELETE", `/api/v1/statuses/${message.id}`, ann)))
  })))
