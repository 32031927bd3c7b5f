/** Uploads and fetches pictures over HTTP. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"

/** A PNG with one pixel. */
const png = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
  "base64"
)

interface Picture {
  readonly id: string
  readonly url: string
  readonly preview_url: string
}

/** Uploads a small picture. */
export const upload = (base: string, token: string) =>
  Effect.promise(async (): Promise<Picture> => {
    const form = new FormData()
    form.set("file", new Blob([png]), "a.png")
    const response = await fetch(`${base}/api/v2/media`, {
      method: "POST",
      body: form,
      headers: { authorization: `Bearer ${token}` }
    })
    assert.strictEqual(response.status, 200)
    return await response.json() as Picture
  })

/** Returns the status and the content type at an address. */
export const typeAt = (url: string) =>
  Effect.promise(async () => {
    const response = await fetch(url)
    await response.arrayBuffer()
    return `${response.status} ${response.headers.get("content-type")}`
  })
