/** Uploads that arrive slowly, or never, beside those of other people. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { request } from "node:http"
import { type Client, eventually, type Someone, withFront } from "../fixtures/FrontFixture.ts"

const megabyte = 2 ** 20
const media = ["POST", "/api/v2/media", "file"] as const
const profile = ["PATCH", "/api/v1/accounts/update_credentials", "avatar"] as const

/** Sends the first 200 kB of a file. It has no known format, so 422 shows that all of it was read. */
const begin = (client: Client, { token }: Someone, [method, path, field]: ReadonlyArray<string>, length?: number) =>
  Effect.acquireRelease(
    Effect.promise(async () => {
      const headers = {
        authorization: `Bearer ${token}`,
        "content-type": "multipart/form-data; boundary=x",
        ...length !== undefined && { "content-length": length }
      }
      const sent = request(client.base + path!, { method, headers }).on("error", () => {})
      const upload = { sent, status: undefined as number | undefined }
      sent.on("response", (response) => upload.status = response.resume().statusCode)
      sent.write(`--x\r\ncontent-disposition: form-data; name="${field}"; filename="a"\r\n\r\n`)
      await new Promise((resolve) => sent.write(Buffer.alloc(200_000, 1), resolve))
      return upload
    }),
    ({ sent }) => Effect.sync(() => sent.destroy())
  )

const statusOf = (upload: { readonly status: number | undefined }) =>
  eventually(Effect.sync(() => upload.status ?? 0), (status) => status !== 0)

for (
  const [what, count, route, length] of [
    ["three profiles that announce 76 MB", 3, profile, 76 * megabyte],
    ["four files that announce 25 MB", 4, media, 25 * megabyte],
    ["three files without Content-Length", 3, media, undefined]
  ] as const
) {
  it.live(`${what} neither delay another upload, nor are they ended for it`, () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const people = yield* Effect.forEach(["ann", "bob", "cem", "dan"].slice(0, count), client.signUp)
        const slow = yield* Effect.forEach(people, (who) => begin(client, who, route, length))
        const other = yield* begin(client, yield* client.signUp("eve"), media)
        other.sent.end("\r\n--x--\r\n")
        assert.strictEqual(yield* statusOf(other), 422)
        for (const { status } of slow) assert.isUndefined(status)
        if (length !== undefined) return
        for (const upload of slow.toReversed()) {
          upload.sent.end("\r\n--x--\r\n")
          assert.strictEqual(yield* statusOf(upload), 422)
        }
      }))
    ))
}

it.live("an upload that stalls gets 408 at its deadline", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      assert.strictEqual(yield* statusOf(yield* begin(client, yield* client.signUp("ann"), media, megabyte)), 408)
    })), { limits: { uploadMillisMax: 300 } }))
