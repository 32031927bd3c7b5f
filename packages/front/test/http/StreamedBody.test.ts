import { assert, it } from "@effect/vitest"
import { once } from "node:events"
import { createServer, get } from "node:http"
import { Readable } from "node:stream"
import { text } from "node:stream/consumers"
import { setTimeout } from "node:timers/promises"
import { patienceFor, send } from "../../src/http/StreamedBody.ts"

/** Serves the chunks to one client. */
const serve = async (chunks: AsyncIterable<string>, sourceMillisMax: number, onTestFinished) => {
  const bytes = Readable.from(chunks, { objectMode: false })
  const failure = new Promise<Error>((resolve) => bytes.once("error", resolve))
  const server = createServer((_, response) => send(response, bytes, { clientMillisMax: 100, sourceMillisMax }))
  onTestFinished(() => server.close().closeAllConnections())
  await once(server.listen(0, "127.0.0.1"), "listening")
  const [response] = await once(get({ host: "127.0.0.1", port: server.address().port, agent: false }), "response")
  return { failure, response: response.on("error", () => {}) }
}

const withPause = async function*(millis: number) {
  yield "a"
  await setTimeout(millis)
  yield "b"
}

it("waits for a slow source for longer than for a client", async ({ onTestFinished }) => {
  const { response } = await serve(withPause(450), 60_000, onTestFinished)
  assert.strictEqual(await text(response), "ab")
})

it("waits for minutes only for a body that is still being produced, not for a stored object", () => {
  const millis = [undefined, 1_000].map((size) => patienceFor(size).sourceMillisMax)
  assert.deepStrictEqual(millis, [600_000, 30_000])
})

it("gives up on a source that stays silent", async ({ onTestFinished }) => {
  const { response } = await serve(withPause(2_000), 200, onTestFinished)
  assert.instanceOf(await text(response).catch((error) => error), Error)
})

it("gives up on a client that reads nothing, and says so", async ({ onTestFinished }) => {
  const endless = async function*() {
    for (;;) yield "a".repeat(65_536)
  }
  const { failure } = await serve(endless(), 60_000, onTestFinished)
  assert.include((await failure).message, "the client read nothing")
})
