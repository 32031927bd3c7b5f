/** A file that cannot be used is told what it is, and what is accepted where it was sent. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Picture from "../../../src/features/media/pictures/Picture.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"

const pictures = "(JPEG, PNG, GIF, WebP, AVIF or HEIC)"
const binary = (start: string) => Buffer.concat([Buffer.from(start, "latin1")], 200)
const wav = binary("RIFF\xc0\0\0\0WAVEfmt ")

it.live("names the file wherever only pictures are accepted", () =>
  Effect.gen(function*() {
    const files = {
      "a PDF document": binary("%PDF-1.7\n"),
      "a ZIP archive": binary("PK\x03\x04"),
      "text": Buffer.from("The free software movement began in Lüneburg"),
      "an SVG drawing": Buffer.from('<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>'),
      "an HTML page": Buffer.from("<!DOCTYPE html><svg></svg>"),
      "WAV audio": wav,
      "MP3 audio": binary("ID3\x04"),
      "an MP4 video": binary("\0\0\0\x14ftypisom\0\0\0\0isom"),
      "an AVI video": binary("RIFF\xc0\0\0\0AVI LIST"),
      "data of an unknown kind": binary("\x01\x02\x03")
    }
    for (const [kind, file] of Object.entries(files)) {
      for (const use of [Picture.prepare, Picture.logo, Picture.emoji]) {
        const { reason } = yield* Effect.flip(use(file, 1_000))
        assert.strictEqual(reason, `The file is ${kind}, not a picture of a supported type ${pictures}`)
      }
    }
  }))

it.live("says so if video and audio are turned off", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const { token } = yield* client.signUp("ann")
      const file = new Blob([wav])
      const post = yield* client.call("POST", "/api/v2/media", { token, multipart: { file } })
      assert.deepStrictEqual(
        [post.status, post.body.error],
        [
          422,
          `Validation failed: File: The file is WAV audio. This server accepts pictures ${pictures}, and no video or audio. As files, it accepts PDF documents, office documents, text and ZIP archives`
        ]
      )
      const path = "/api/v1/accounts/update_credentials"
      const avatar = yield* client.call("PATCH", path, { token, multipart: { avatar: file } })
      assert.include(avatar.body.error, `The file is WAV audio, not a picture of a supported type ${pictures}`)
    }), { limits: { videoBytesMax: 0 } }))
