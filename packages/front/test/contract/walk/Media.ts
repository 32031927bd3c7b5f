/** How to call the operations for pictures. */
import { Effect } from "effect"
import { bytesOf, drawn, send } from "../../fixtures/Pictures.ts"
import { personal, type Rows } from "./Row.ts"
import type { Person, WalkFixture } from "./WalkFixture.ts"

const file = Effect.map(
  bytesOf(drawn(20, 10).png()),
  (bytes) => new Blob([new Uint8Array(bytes)], { type: "image/png" })
)

const sent = Effect.map(file, (picture) => ({ multipart: { file: picture, description: "a walk" } }))

/** Uploads a picture of the caller, ready to be posted. */
const waiting = ({ client }: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    const bytes = yield* bytesOf(drawn(20, 10).png())
    const { body } = yield* send(client, "POST", "/api/v2/media", me.token, [{ name: "file", bytes }])
    return { path: { id: body.id } }
  })

export const rows: Rows = {
  "POST /api/v1/media": personal(() => sent),
  "POST /api/v2/media": personal(() => sent),
  "GET /api/v1/media/{id}": personal(waiting),
  "PUT /api/v1/media/{id}": personal((fixture, me) =>
    Effect.map(waiting(fixture, me), (given) => ({ ...given, json: { description: "x", focus: "0,0" } }))
  ),
  "DELETE /api/v1/media/{id}": personal(waiting),
  "DELETE /api/v1/profile/avatar": personal(),
  "DELETE /api/v1/profile/header": personal()
}
