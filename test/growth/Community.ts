/** Members who log in once, with `masto` and in a browser, and expect all that they have written to stay. */
import { assert } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { createOAuthAPIClient, createRestAPIClient, createStreamingAPIClient } from "masto"
import { png, typeAt } from "../cluster/Pictures.ts"
import { at, createAccount, type Person, program, soon, until } from "../datacenters/People.ts"

const password = "correct-horse"
const redirectUri = "urn:ietf:wg:oauth:2.0:oob"
const scope = "read write follow"

export const makeCommunity = Effect.fnUntraced(function*(url: string) {
  const signUpApp = yield* program(url)
  const ann = yield* createAccount(url, "ann", signUpApp)
  const app = yield* Effect.promise(() =>
    createRestAPIClient({ url }).v1.apps.create({ clientName: "masto", redirectUris: redirectUri, scopes: scope })
  )
  const byPassword = (username: string) =>
    Effect.tryPromise(() =>
      createOAuthAPIClient({ url }).token.create({
        grantType: "password",
        clientId: app.clientId!,
        clientSecret: app.clientSecret!,
        username,
        password,
        redirectUri,
        scope
      })
    )
  const { accessToken } = yield* byPassword("ann")
  const browser = makeBrowser(url)
  yield* browser.submit(yield* browser.visit("/log-in"), { username: "ann", password })

  const people: Array<Person> = [ann]
  const posts = new Map<string, string>()
  const pictures: Array<string> = []

  /** Posts a picture with `masto`. */
  const post = (token: string, text: string) =>
    Effect.promise(async () => {
      const { v1, v2 } = createRestAPIClient({ url, accessToken: token })
      const picture = await v2.media.create({ file: new Blob([png], { type: "image/png" }) })
      const { content, id } = await v1.statuses.create({ status: text, mediaIds: [picture.id] })
      posts.set(id, content)
      pictures.push(picture.url!)
      return id
    })

  /** Signs up with the app from the first day. Ann follows the new member, and the other way round. */
  const join = Effect.fnUntraced(function*(name: string) {
    const person = yield* soon(`${name} signs up`, createAccount(url, name, signUpApp))
    people.push(person)
    yield* soon(`${name} follows`, at(person).follow(ann.id))
    yield* soon(`${name} is followed`, at(ann).follow(person.id))
    yield* post(person.token, `${name} is new here`)
    return person
  })

  /** Every login, post and picture works at this front. */
  const requireAllAt = Effect.fnUntraced(function*(front: string) {
    const readHome = Effect.tryPromise(async () => {
      const found = new Map<string, string>()
      for await (const page of createRestAPIClient({ url: front, accessToken }).v1.timelines.home.list()) {
        for (const { content, id } of page) found.set(id, content)
      }
      return [...found]
    })
    const home = yield* until(`all posts are at ${front}`, readHome, (found) => found.length >= posts.size)
    assert.deepStrictEqual(new Map(home), posts)
    for (const picture of pictures) assert.match(yield* typeAt(picture.replace(url, front)), /^200 image\//)
    for (const person of people) {
      const { id } = yield* at({ ...person, frontsUrl: front }).api<{ id: string }>("/accounts/verify_credentials")
      assert.strictEqual(id, person.id)
    }
    const tab = makeBrowser(front, { origin: url })
    for (const [name, value] of browser.jar) tab.jar.set(name, value)
    const exchanged = yield* tab.visit("/log-in/token", new URLSearchParams())
    assert.strictEqual(exchanged.status, 200, exchanged.text)
  })

  /** Ann writes one more post, and gets it over a WebSocket. The newest member can log in with a password. */
  const goOn = Effect.fnUntraced(function*(text: string) {
    const streaming = yield* Effect.acquireRelease(
      Effect.sync(() => createStreamingAPIClient({ streamingApiUrl: url.replace("http", "ws"), accessToken })),
      (client) => Effect.sync(() => client.close())
    )
    const heard = new Set<string>()
    void (async () => {
      for await (const event of streaming.user.subscribe()) if (event.event === "update") heard.add(event.payload.id)
    })()
    // The library does not say when its subscription begins.
    const postAndHear = Effect.flatMap(
      post(accessToken, text),
      (id) => until("the post is heard", Effect.sync(() => heard.has(id)), (isHeard) => isHeard, 3)
    )
    yield* soon("a post comes over the WebSocket", Effect.delay(postAndHear, 200))
    yield* byPassword(people.at(-1)!.name)
  }, Effect.scoped)

  return { ann, join, goOn, requireAllAt }
})
