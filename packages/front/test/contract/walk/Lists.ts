/** How to call the operations for lists of accounts. */
import { Effect } from "effect"
import { personal, type Rows } from "./Row.ts"
import { act, newcomer, type Person, type WalkFixture } from "./WalkFixture.ts"

/** Creates a list of the caller. Its member is the fan, who has reposted something. */
const listed = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    const { id } = yield* act(fixture, me, "/api/v1/lists", { json: { title: "a walk" } })
    yield* act(fixture, me, `/api/v1/lists/${id}/accounts`, { json: { account_ids: [fixture.fan.id] } })
    return id as string
  })

const list = (more: object = {}) =>
  personal((fixture, me) => Effect.map(listed(fixture, me), (id) => ({ path: { id, list_id: id }, ...more })))

export const rows: Rows = {
  "GET /api/v1/accounts/{id}/lists": personal((fixture, me) =>
    Effect.as(listed(fixture, me), { path: { id: fixture.fan.id } })
  ),
  "GET /api/v1/lists": list(),
  "POST /api/v1/lists": personal(() => ({ json: { title: "a walk", replies_policy: "followed", exclusive: true } })),
  "GET /api/v1/lists/{id}": list(),
  "PUT /api/v1/lists/{id}": list({ json: { title: "another walk" } }),
  "DELETE /api/v1/lists/{id}": list(),
  "GET /api/v1/lists/{id}/accounts": list(),
  "POST /api/v1/lists/{id}/accounts": personal((fixture, me) =>
    Effect.gen(function*() {
      const [id, other] = [yield* listed(fixture, me), yield* newcomer(fixture.client)]
      return { path: { id }, json: { account_ids: [other.id] } }
    })
  ),
  "DELETE /api/v1/lists/{id}/accounts": personal((fixture, me) =>
    Effect.map(listed(fixture, me), (id) => ({ path: { id }, json: { account_ids: [fixture.fan.id] } }))
  ),
  "GET /api/v1/streaming/list": personal((fixture, me) =>
    Effect.map(listed(fixture, me), (id) => ({ query: `list=${id}` }))
  ),
  "GET /api/v1/timelines/list/{list_id}": list()
}
