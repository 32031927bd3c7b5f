/** Tests that a picture needs a link that expires, unless everybody may read its post. */
import { assert, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { stored } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as MediaLinks from "../../../src/features/membersOnly/MediaLinks.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import { added, fetched } from "../../fixtures/Pictures.ts"
import * as Staff from "../../fixtures/Staff.ts"

const [refused, privately, publicly] = ["404 private, no-store", "200 private, no-cache", `200 ${Media.cacheControl}`]

const bare = (url: string): string => url.split("?")[0]!
const linksOf = ({ preview_url, url }): ReadonlyArray<string> => [url, preview_url]
const linksIn = ({ media_attachments }): ReadonlyArray<string> => media_attachments.flatMap(linksOf)
const idsIn = ({ media_attachments }) => media_attachments.map(({ id }) => id)

const withCards = { settings: { linkPreviews: true } }

const answerAt = (client: Client, url: string, headers: Record<string, string> = {}) =>
  Effect.map(fetched(client, url, headers), (reply) => `${reply.status} ${reply.headers.get("cache-control")}`)

const week = 7 * 24

/** The link that the server would have given in place of this one so many hours ago. */
const aged = Effect.fnUntraced(function*(url: string, hours: number) {
  const secrets = yield* (yield* InstanceStore).secrets("media links", () => assert.fail("the front makes the secret"))
  const earlier = MediaLinks.ofSecrets(() => secrets, () => Date.now() - hours * 3_600_000)
  const [, post] = new URL(url).searchParams.get("expires")!.split(".")
  return `${bare(url)}?${earlier.queryFor(bare(url).split("/media/")[1]!, post && BigInt(post))}`
})

const needSignatures = Effect.fnUntraced(function*(client: Client, urls: ReadonlyArray<string>, moreHours = 0) {
  assert.isNotEmpty(urls)
  for (const url of urls) {
    const links = [url, yield* aged(url, moreHours + 5), yield* aged(url, moreHours + 13), bare(url)]
    const tries = yield* Effect.forEach(links, (one) => answerAt(client, one))
    assert.deepStrictEqual(tries, [privately, privately, refused, refused], url)
  }
})

it.live("messages and followers-only posts have expiring links wherever they are shown", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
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
        const [before, current] = yield* client.ok("GET", `${path}/history`, bob)
        const { card } = yield* client.post(bob, `See ${post.url}`)
        const shown = [card.image, ...[edited, notifications[0].status, current].flatMap(linksIn)]
        yield* needSignatures(client, [...new Set(shown)], visibility === "private" ? week : 0)
        yield* needSignatures(client, [...linksOf(first), ...linksIn(before)])
        const [url, preview] = linksIn(edited) as [string, string]
        assert.strictEqual(yield* answerAt(client, bare(url) + new URL(preview).search), refused)
        const withCopy = { "if-none-match": (yield* fetched(client, url)).headers.get("etag")! }
        assert.strictEqual(yield* answerAt(client, bare(url), withCopy), refused)
        assert.strictEqual(yield* answerAt(client, url, withCopy), "304 private, no-cache")
        // Its author can redraft it, and nobody gains access by that.
        yield* needSignatures(client, linksIn(yield* client.ok("DELETE", path, ann)))
      }
    }),
    withCards
  ))

it.live("a link that lasts a week ends with any change of who may see its picture", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const owner = yield* Staff.member(client, sql, "olga", "owner")
    const edit = (ann, { id }, json) => client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json })
    const remove = (ann, { id }) => client.ok("DELETE", `/api/v1/statuses/${id}`, ann)
    const redraft = (visibility) => (ann, post) =>
      Effect.andThen(remove(ann, post), client.post(ann, "Again", { visibility, media_ids: idsIn(post) }))
    // Each change with the answer that a link of this hour gets afterwards.
    const changes = {
      removed: [refused, (ann, post) => edit(ann, post, { status: "No picture", media_ids: [] })],
      narrowed: [refused, (ann, post) =>
        Effect.andThen(
          sql`UPDATE posts SET visibility = ${stored.narrowest} WHERE id = ${BigInt(post.id)}`,
          edit(ann, post, { status: "For me" })
        )],
      deleted: [privately, remove],
      message: [refused, redraft("direct")],
      reposted: [refused, redraft("private")],
      suspended: [refused, (ann) => owner.act(ann, "action", { type: "suspend" })],
      closed: [privately, () => client.ok("PATCH", "/api/x/admin/settings", { ...owner, json: { members_only: true } })]
    }
    for (const [name, [freshAnswer, change]] of Object.entries(changes)) {
      const ann = yield* client.signUp(name)
      const post = yield* client.post(ann, "Look", {
        visibility: "private",
        media_ids: [(yield* added(client, ann)).id]
      })
      const [url] = linksIn(yield* edit(ann, post, { status: "Look here" }))
      const old = yield* aged(url, 48)
      const withoutPost = url.replace(`.${post.id}`, "")
      assert.deepStrictEqual([yield* answerAt(client, old), yield* answerAt(client, withoutPost)], [privately, refused])
      yield* change(ann, post)
      yield* eventually(answerAt(client, old), (answer) => answer === refused)
      assert.strictEqual(yield* answerAt(client, url), freshAnswer, name)
    }
  })))

it.live("a private group's picture loads from a card, and while its deleted post is drafted anew", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      const group = yield* Groups.make(client, ann, "choir")
      yield* group.add(bob)
      const { id } = yield* added(client, ann)
      const postInGroup = client.post(ann, "Look", { group_id: group.id, media_ids: [id] })
      const remove = (post) => client.ok("DELETE", `/api/v1/statuses/${post.id}`, ann)

      const post = yield* postInGroup
      const { card } = yield* client.post(bob, `See ${post.url}`)
      assert.strictEqual(yield* answerAt(client, card.image), privately)
      yield* group.ok(bob, "POST", "/leave")
      yield* eventually(answerAt(client, card.image), (answer) => answer === refused)

      yield* remove(post)
      for (const method of ["GET", "PUT"]) {
        assert.strictEqual(
          yield* answerAt(client, (yield* client.ok(method, `/api/v1/media/${id}`, ann)).url),
          privately
        )
      }
      const message = yield* client.post(ann, "For me", { visibility: "direct", media_ids: [id] })
      yield* needSignatures(client, linksIn(yield* remove(message)))
      yield* remove(yield* postInGroup)
      const edited = yield* client.post(ann, "For me", { visibility: "direct" })
      const json = { status: "For me", media_ids: [id] }
      yield* client.ok("PUT", `/api/v1/statuses/${edited.id}`, { token: ann.token, json })
      yield* needSignatures(client, linksIn(yield* remove(edited)))
      yield* remove(yield* postInGroup)
      const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
      yield* needSignatures(client, linksIn(yield* client.post(ann, "Later", { media_ids: [id], scheduled_at })))
    }),
    withCards
  ))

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
      for (const url of [bare(media.url), media.url, yield* aged(media.url, 13)]) {
        assert.strictEqual(yield* answerAt(client, url), publicly, url)
      }
      yield* client.ok("DELETE", path, ann)
      assert.strictEqual(yield* answerAt(client, bare(media.url)), privately, "apps redraft with the post's links")
    }
    const message = yield* client.post(ann, "For me", { visibility: "direct", media_ids: [media.id] })
    yield* needSignatures(client, linksIn(message))
    yield* needSignatures(client, linksIn(yield* client.ok("DELETE", `/api/v1/statuses/${message.id}`, ann)))
  })))
