/**
 * Fills a server with what the first release could store, and reads all of it back. It uses only that release's API.
 */
import { assert, vi } from "@effect/vitest"
import { Effect } from "effect"
import { createHash } from "node:crypto"
import { upload } from "../cluster/Pictures.ts"

interface Person {
  readonly id: string
  readonly token: string
}

export interface Filled {
  readonly ada: Person
  readonly bob: Person
  /** Has done nothing. */
  readonly mallory: Person
  /** A post with a picture, an edit, a reply, a like and a repost. */
  readonly post: string
  readonly picturePath: string
}

export const callOn =
  (url: string) => async (token: string | undefined, method: string, path: string, body?: object) => {
    const response = await fetch(url + path, {
      method,
      headers: {
        ...token === undefined ? {} : { authorization: `Bearer ${token}` },
        ...body && { "content-type": "application/json" }
      },
      ...body && { body: JSON.stringify(body) }
    })
    const text = await response.text()
    assert.strictEqual(response.status, 200, `${method} ${path}: ${text}`)
    return JSON.parse(text)
  }

/** Registers an app. Returns a function that signs somebody up through it, and returns their token. */
export const signUpOn = async (url: string, scope: string) => {
  const call = callOn(url)
  const app = { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const { client_id, client_secret } = await call(undefined, "POST", "/api/v1/apps", app)
  const grant = { grant_type: "client_credentials", client_id, client_secret, scope }
  const { access_token } = await call(undefined, "POST", "/oauth/token", grant)
  return async (username: string): Promise<string> => {
    const form = { username, email: `${username}@example.org`, password: "correct horse battery", agreement: true }
    return (await call(access_token, "POST", "/api/v1/accounts", { ...form, locale: "en" })).access_token
  }
}

const search = `/api/v2/search?type=statuses&q=${encodeURIComponent("中秋")}`

export const fill = (url: string) =>
  Effect.promise(async (): Promise<Filled> => {
    const call = callOn(url)
    const newToken = await signUpOn(url, "read write follow")
    const signUp = async (username: string): Promise<Person> => {
      const token = await newToken(username)
      return { token, id: (await call(token, "GET", "/api/v1/accounts/verify_credentials")).id }
    }
    const [ada, bob, eve] = [await signUp("ada"), await signUp("bob"), await signUp("eve")]
    const publish = async ({ token }: Person, status: string, more = {}) =>
      (await call(token, "POST", "/api/v1/statuses", { status, ...more })).id as string

    await call(ada.token, "PATCH", "/api/v1/accounts/update_credentials", {
      display_name: "Ada 李",
      note: "Counts rooks"
    })
    await call(bob.token, "POST", `/api/v1/accounts/${ada.id}/follow`)
    await call(bob.token, "POST", `/api/v1/accounts/${eve.id}/block`)
    const picture = await Effect.runPromise(upload(url, ada.token))
    const post = await publish(ada, "A rook #birds", { media_ids: [picture.id] })
    await call(ada.token, "PUT", `/api/v1/statuses/${post}`, { status: "Two rooks #birds", media_ids: [picture.id] })
    await publish(ada, "中秋快乐 🍜", { visibility: "private", spoiler_text: "food" })
    await publish(ada, "@bob only for you", { visibility: "direct" })
    await call(ada.token, "DELETE", `/api/v1/statuses/${await publish(ada, "deleted")}`)
    await publish(bob, "@ada where?", { in_reply_to_id: post })
    await publish(bob, "今晚中秋")
    for (const action of ["favourite", "bookmark"]) await call(bob.token, "POST", `/api/v1/statuses/${post}/${action}`)
    await call(eve.token, "POST", `/api/v1/statuses/${post}/reblog`)

    // The search index and the counters follow in the background.
    await vi.waitFor(async () => {
      assert.lengthOf((await call(bob.token, "GET", search)).statuses, 2)
      assert.include(await call(bob.token, "GET", `/api/v1/statuses/${post}`), {
        favourites_count: 1,
        reblogs_count: 1,
        replies_count: 1
      })
      assert.lengthOf(await call(ada.token, "GET", "/api/v1/notifications"), 4)
    }, { timeout: 60_000, interval: 200 })
    return { ada, bob, mallory: await signUp("mallory"), post, picturePath: new URL(picture.url).pathname }
  })

/**
 * Fields that depend on the version. Default pictures, descriptions of roles and the default of who may quote are not
 * stored. The first release did not store `indexable` either, and counted private posts in `statuses_count`.
 */
const derived = new Set([
  "avatar",
  "avatar_static",
  "header",
  "header_static",
  "quote_approval",
  "role",
  "roles",
  "indexable",
  "statuses_count"
])

const stored = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (key, one) => derived.has(key) ? undefined : one))

/** Returns the answers by path. */
export const read = (url: string, { ada, bob, picturePath, post }: Filled) =>
  Effect.promise(async () => {
    const call = callOn(url)
    const ofBob = [
      "timelines/home",
      "timelines/tag/birds",
      "bookmarks",
      "favourites",
      "blocks",
      "conversations",
      `accounts/${ada.id}/statuses`,
      `accounts/${ada.id}/followers`,
      `statuses/${post}/context`,
      `statuses/${post}/history`
    ]
    const paths = [
      ...ofBob.map((path) => [bob, `/api/v1/${path}`] as const),
      [bob, search] as const,
      [ada, "/api/v1/notifications"] as const
    ]
    const answers: Record<string, unknown> = {}
    for (const [{ token }, path] of paths) {
      answers[path] = stored(await call(token, "GET", path))
      assert.isNotEmpty(answers[path], path)
    }
    const picture = await fetch(url + picturePath)
    assert.strictEqual(picture.status, 200)
    return { ...answers, picture: createHash("sha256").update(await picture.bytes()).digest("hex") }
  })
