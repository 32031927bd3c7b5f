/** How to call the operations for announcements and documents, and the records that their answers need. */
import { dayOf } from "@rookery/domain/community/Documents"
import { Effect } from "effect"
import type { Client } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Pictures from "../../fixtures/Pictures.ts"
import { open, personal, type Rows } from "./Row.ts"
import type { Person, WalkFixture } from "./WalkFixture.ts"

const date = dayOf(Date.now() + 2 * 86_400_000)

export const prepare = (client: Client) =>
  Effect.gen(function*() {
    const { token } = yield* Moderators.make(client, "herald")
    const image = { name: "image", bytes: yield* Pictures.bytesOf(Pictures.drawn(8, 8).png()) }
    yield* Pictures.send(client, "POST", "/api/x/admin/emoji", token, [image], { shortcode: "walk" })
    for (const path of ["rules", "announcements", "documents/privacy", "documents/terms"]) {
      yield* client.ok("POST", `/api/x/admin/${path}`, {
        token,
        json: { text: "A #walk :walk:", effective_date: date }
      })
    }
  })

const announcement = personal(({ client }: WalkFixture, { token }: Person) =>
  Effect.map(client.ok("GET", "/api/v1/announcements", { token }), ([{ id }]) => ({ path: { id, name: "walk" } }))
)

export const rows: Rows = {
  "POST /api/v1/announcements/{id}/dismiss": announcement,
  "PUT /api/v1/announcements/{id}/reactions/{name}": announcement,
  "DELETE /api/v1/announcements/{id}/reactions/{name}": announcement,
  "GET /api/v1/instance/terms_of_service/{date}": open(() => ({ path: { date } }))
}
