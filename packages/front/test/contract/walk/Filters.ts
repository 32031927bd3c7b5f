/** How to call the operations for filters. */
import { Effect } from "effect"
import { personal, type Rows } from "./Row.ts"
import { act, type Person, type WalkFixture } from "./WalkFixture.ts"

const json = { title: "a walk", context: ["public"], keywords_attributes: [{ keyword: "nothing that anybody writes" }] }

/** Creates a filter of the caller with a keyword and a post. */
const filter = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    const { id, keywords } = yield* act(fixture, me, "/api/v2/filters", { json })
    const post = yield* act(fixture, me, `/api/v2/filters/${id}/statuses`, { json: { status_id: fixture.post } })
    return { id, keyword: keywords[0].id as string, post: post.id as string }
  })

type Part = Effect.Success<ReturnType<typeof filter>>

/** Calls a path that names a filter, or a part of one. */
const about = (part: keyof Part, more: object = {}, parameter = "id") =>
  personal((fixture, me) => Effect.map(filter(fixture, me), (ids) => ({ path: { [parameter]: ids[part] }, ...more })))

const phrase = { json: { phrase: "a walk", context: ["home"] } }

export const rows: Rows = {
  "GET /api/v2/filters": personal((fixture, me) => Effect.as(filter(fixture, me), {})),
  "POST /api/v2/filters": personal(() => ({ json })),
  "GET /api/v2/filters/{id}": about("id"),
  "PUT /api/v2/filters/{id}": about("id", { json: { title: "on" } }),
  "DELETE /api/v2/filters/{id}": about("id"),
  "GET /api/v2/filters/{filter_id}/keywords": about("id", {}, "filter_id"),
  "POST /api/v2/filters/{filter_id}/keywords": about("id", { json: { keyword: "on" } }, "filter_id"),
  "GET /api/v2/filters/keywords/{id}": about("keyword"),
  "PUT /api/v2/filters/keywords/{id}": about("keyword", { json: { keyword: "on" } }),
  "DELETE /api/v2/filters/keywords/{id}": about("keyword"),
  "GET /api/v2/filters/{filter_id}/statuses": about("id", {}, "filter_id"),
  "POST /api/v2/filters/{filter_id}/statuses": personal((fixture, me) =>
    Effect.map(filter(fixture, me), ({ id }) => ({ path: { filter_id: id }, json: { status_id: fixture.post } }))
  ),
  "GET /api/v2/filters/statuses/{id}": about("post"),
  "DELETE /api/v2/filters/statuses/{id}": about("post"),
  "GET /api/v1/filters": personal((fixture, me) => Effect.as(filter(fixture, me), {})),
  "POST /api/v1/filters": personal(() => phrase),
  "GET /api/v1/filters/{id}": about("keyword"),
  "PUT /api/v1/filters/{id}": about("keyword", phrase),
  "DELETE /api/v1/filters/{id}": about("keyword")
}
