/** Retries, tokens and errors, against a scripted `fetch`. */
import { assert, describe, expect, it } from "@effect/vitest"
import { UnsecuredJWT } from "jose"
import { Webhook } from "standardwebhooks"
import { createClient, RookeryError } from "../src/Main.ts"
import { createAppClient, signToken, verifyWebhook } from "../src/Server.ts"

const url = "https://rookery.example"
const home = "/api/v1/timelines/home"
const like = ["/api/v1/statuses/{id}/favourite", { path: { id: "1" } }] as const

const refusal = (status, headers = {}) => () => Response.json({ error: "No" }, { status, headers })
const ok = (body = {}, headers = {}) => () => Response.json(body, { headers })
const lost = () => Promise.reject(new TypeError("fetch failed"))

/** Each request gets the next step. The last step repeats. */
const scripted = (steps, options = {}) => {
  const requests = []
  const fetch = async (request) => steps[Math.min(requests.push(request), steps.length) - 1](request)
  const sent = (name) => requests.map(({ headers }) => headers.get(name))
  return { fetch, requests, sent, client: createClient({ url, token: "secret", fetch, ...options }) }
}

describe.concurrent("a failed request", () => {
  it("is sent again no sooner than Retry-After says", async () => {
    const { client } = scripted([refusal(503, { "retry-after": "1" }), ok([1])])
    const since = performance.now()
    assert.deepStrictEqual(await client.get(home), [1])
    assert.isAbove(performance.now() - since, 990)
  })

  it("is sent again with the same key if it is a new post, and the next post has another key", async () => {
    const { client, sent } = scripted([lost, refusal(502), ok()])
    await client.publish({ status: "One" })
    await client.publish({ status: "Two" })
    await client.publish({ status: "Three" }, { idempotencyKey: "own" })
    const [first, second, third, next, own] = sent("idempotency-key")
    assert.deepStrictEqual([second, third, own], [first, first, "own"])
    assert.notInclude([first, null], next)
  })

  it.each([[lost, "network"], [refusal(503), "unavailable"], [refusal(504), "unavailable"]])(
    "is not sent again if it is a write without a key (%#)",
    async (step, code) => {
      const { client, requests } = scripted([step, ok()])
      // The server ignores a key on this route.
      await expect(client.post(like[0], { ...like[1], idempotencyKey: "own" })).rejects.toMatchObject({ code })
      assert.lengthOf(requests, 1)
    }
  )

  it.each([500, 521])("is sent again after %i, which proxies send while the server is down", async (status) => {
    assert.deepStrictEqual(await scripted([refusal(status), ok([1])]).client.get(home), [1])
  })

  it("is no network error if the caller's input cannot be sent", async () => {
    const { client } = scripted([ok()], { retries: 0 })
    await expect(client.publish({ status: "One" }, { idempotencyKey: "寿司" })).rejects.toThrow(TypeError)
    await expect(client.publish({ status: "One", custom: { id: 1n } })).rejects.toThrow(TypeError)
  })

  it("is sent again after 429, but only as often as allowed", async () => {
    const { client, requests } = scripted([refusal(429)], { retries: 1 })
    await expect(client.post(...like)).rejects.toMatchObject({ status: 429, code: "rate_limited" })
    assert.lengthOf(requests, 2)
  })

  it("fails at once if the server asks for a long pause, as seconds or as a date", async () => {
    for (const pause of ["300", new Date(Date.now() + 300_000).toUTCString()]) {
      const error = await scripted([refusal(429, { "retry-after": pause }), ok()]).client.get(home).catch((e) => e)
      assert.closeTo(error.retryAfterSeconds, 300, 30)
    }
  })

  it("has the server's code and limit, and a code if a proxy has answered", async () => {
    const { client } = scripted([
      refusal(422, { "x-rookery-error": "too_many_pins;limit=5", "x-request-id": "r1" }),
      () => new Response("<h1>Bad gateway</h1>", { status: 502 })
    ])
    const error = await client.post(...like).catch((e) => e)
    assert.instanceOf(error, RookeryError)
    assert.deepInclude(error, { message: "No", status: 422, code: "too_many_pins", limit: 5, requestId: "r1" })
    await expect(client.post(...like)).rejects.toMatchObject({ message: "HTTP 502", code: "unavailable" })
  })

  it("ends at its time limit, also while the body hangs, and when its signal says so", async () => {
    const hanging = () => new Response(new ReadableStream(), { headers: { "content-type": "application/json" } })
    const { client } = scripted([hanging, refusal(503, { "retry-after": "50" })], { timeoutMillis: 50 })
    await expect(client.post(...like)).rejects.toMatchObject({ code: "timeout" })
    await expect(client.get(home, { signal: AbortSignal.timeout(50) })).rejects.toMatchObject({ name: "TimeoutError" })
  })
})

describe("tokens", () => {
  const counting = (make = (count) => `t${count}`) => {
    let count = 0
    return async () => make(++count)
  }

  it("are renewed once for all requests that were refused", async () => {
    const onlySecond = ({ headers }) => (headers.get("authorization") === "Bearer t2" ? ok() : refusal(401))()
    const { client, sent } = scripted([onlySecond], { token: counting() })
    await Promise.all([client.get(home), client.post(...like)])
    assert.deepStrictEqual(sent("authorization"), ["Bearer t1", "Bearer t1", "Bearer t2", "Bearer t2"])
  })

  it("are not renewed again and again", async () => {
    const { client, requests } = scripted([refusal(401)], { token: counting() })
    await expect(client.get(home)).rejects.toMatchObject({ status: 401 })
    assert.lengthOf(requests, 2)
  })

  it("are renewed by their lifetime, whatever the device's clock says", async () => {
    const token = counting((count) => new UnsecuredJWT({ iat: count, exp: count === 1 ? 1 : 900 }).encode())
    const { client, sent } = scripted([ok()], { token })
    for (let i = 0; i < 3; i++) await client.get(home)
    const [first, second, third] = sent("authorization")
    assert.deepStrictEqual([first === second, second === third], [false, true])
  })

  it.each([() => undefined, lost, () => new Promise(() => {})])("must come from the callback (%#)", async (token) => {
    const { client, requests } = scripted([ok()], { token, retries: 0, timeoutMillis: 20 })
    await expect(client.get(home)).rejects.toMatchObject({ code: "no_token" })
    assert.isEmpty(requests)
  })

  it("are asked for again if the app's server has failed, also for a write", async () => {
    const token = counting((count) => count === 1 ? new Response("Bad gateway", { status: 502 }) : new Response("t\n"))
    const { client, sent } = scripted([ok()], { token })
    await client.post(...like)
    assert.deepStrictEqual(sent("authorization"), ["Bearer t"])
  })

  it("are asked for again if the app's server has sent its login page", async () => {
    const token = counting((count) => new Response(count === 1 ? "<html>\n<h1>Log in</h1>" : "t"))
    const { client, sent } = scripted([ok()], { token, retries: 1 })
    await client.get(home)
    assert.deepStrictEqual(sent("authorization"), ["Bearer t"])
  })

  it("are not signed for nobody, and an app needs its key", async () => {
    await expect(signToken({ url, signingKey: {}, user: undefined })).rejects.toThrow("user must be")
    assert.throws(() => createAppClient({ url, serverKey: undefined }), "serverKey must be")
  })
})

it("pages continue after an empty one, and stay with the client's own address", async () => {
  const next = (id) => ({ link: `<https://public.example${home}?a[]=1,2&max_id=${id}>; rel="next", <x>; rel="prev"` })
  const { client, requests } = scripted([ok([9, 8], next(8)), ok([], next(5)), ok([4], next(4)), ok([])])
  assert.deepStrictEqual(await Array.fromAsync(client.items(home)), [9, 8, 4])
  assert.strictEqual(requests[2].url, `${url}${home}?a[]=1,2&max_id=5`)
})

it("an upload waits for its conversion", async () => {
  const { client, requests } = scripted([ok({ id: "7", url: null }), ok({ id: "7", url: "ready" })])
  assert.strictEqual((await client.upload(new Blob(["video"]))).url, "ready")
  assert.strictEqual(requests[1].url, `${url}/api/v1/media/7`)
})

it("a webhook's delivery needs a fresh signature of its exact body", () => {
  const [secret, body] = [`whsec_${btoa("a secret of the hook")}`, '{"type":"ping"}']
  const signedAt = (time) => ({
    "webhook-id": "msg_1",
    "webhook-timestamp": String(Math.floor(time / 1_000)),
    "webhook-signature": new Webhook(secret).sign("msg_1", new Date(time), body)
  })
  const headers = signedAt(Date.now())
  assert.deepStrictEqual(verifyWebhook({ secret, body, headers: new Headers(headers) }), { type: "ping", id: "msg_1" })
  for (const wrong of [{ body: `${body} ` }, { headers: {} }, { headers: signedAt(Date.now() - 600_000) }]) {
    assert.throws(() => verifyWebhook({ secret, body, headers, ...wrong }), RookeryError)
  }
})
