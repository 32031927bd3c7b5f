/** Uploads that do not fit into memory together. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { connect } from "node:net"
import { type Client, eventually, type Someone, withFront } from "../fixtures/FrontFixture.ts"

/** The file has no known format, so 422 shows that all of it was read. */
const upload = (client: Client, { token }: Someone) =>
  Effect.map(
    client.call("POST", "/api/v2/media", { token, multipart: { file: new Blob([Buffer.alloc(600_000, 1)]) } }),
    ({ status }) => status
  )

it.live(
  "uploads of one address wait for each other, and one that sends nothing gets 408",
  () =>
    withFront((client) =>
      Effect.gen(function*() {
        const people = yield* Effect.forEach(["ann", "bob", "cem", "dan"], client.signUp)
        const all = yield* Effect.forEach([...people, ...people], (who) => upload(client, who), { concurrency: 8 })
        assert.deepStrictEqual(new Set(all), new Set([422]))

        let received = ""
        const stalled = connect(Number(new URL(client.base).port), "127.0.0.1").on("data", (data) => received += data)
        stalled.write(
          `POST /api/v2/media HTTP/1.1\r\nhost: x\r\nauthorization: Bearer ${people[0]!.token}\r\n` +
            "content-length: 600000\r\ncontent-type: multipart/form-data; boundary=x\r\n\r\n"
        )
        yield* eventually(
          Effect.map(upload(client, people[1]!), (status) => assert.strictEqual(status, 422)),
          () => received !== ""
        )
        stalled.destroy()
        assert.include(received, "HTTP/1.1 408")
      }), { limits: { bodiesPerAddressBytesMax: 1_000_000, uploadMillisMax: 12_000 } })
)
