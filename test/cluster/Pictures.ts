/** Uploads and fetches pictures over HTTP. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import sharp from "sharp"

/** A PNG with one pixel. */
export const png = Buffer.from(
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==",
  "base64"
)

/** A PNG of 800 by 400 pixels, whose left half is red and whose right half is blue. */
export const twoColours = () =>
  sharp({ create: { width: 400, height: 400, channels: 3, background: "red" } })
    .extend({ right: 400, background: "blue" }).png().toBuffer()

interface Picture {
  readonly id: string
  readonly url: string
  readonly preview_url: string
}

/** Sends a file to a route for uploads. */
export const sendFile = (url: string, token: string, bytes: Uint8Array, fields: Record<string, string> = {}) =>
  Effect.promise(async () => {
    const form = new FormData()
    form.set("file", new Blob([bytes]), "a.png")
    for (const [name, value] of Object.entries(fields)) form.set(name, value)
    const response = await fetch(url, { method: "POST", body: form, headers: { authorization: `Bearer ${token}` } })
    return { status: response.status, body: await response.json() as Picture }
  })

/** Uploads a small picture. */
export const upload = (base: string, token: string) =>
  Effect.map(sendFile(`${base}/api/v2/media`, token, png), ({ body, status }) => {
    assert.strictEqual(status, 200)
    return body
  })

/** Returns the status and the content type at an address. */
export const typeAt = (url: string) =>
  Effect.promise(async () => {
    const response = await fetch(url)
    await response.arrayBuffer()
    return `${response.status} ${response.headers.get("content-type")}`
  })
