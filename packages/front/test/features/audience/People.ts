/** The people of the tests about audiences. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { withFront } from "../../fixtures/FrontFixture.ts"

/** Jo and Kim follow Eva. Sam follows only Jo. */
export const withPeople = (story, options = {}) =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const [eva, jo, kim, sam] = yield* Effect.forEach(
        ["eva", "jo", "kim", "sam"],
        (name) =>
          Effect.map(client.signUp(name), ({ id, token }) => {
            const call = (method, path, json?) => client.call(method, `/api/${path}`, { token, json })
            const ok = (method, path, json?) => client.ok(method, `/api/${path}`, { token, json })
            return {
              id,
              token,
              call,
              ok,
              post: (status, more = {}) => ok("POST", "v1/statuses", { status, ...more }),
              narrow: (post, visibility) => ok("PUT", `x/statuses/${post.id}/audience`, { visibility }),
              reads: (post) => Effect.map(call("GET", `v1/statuses/${post.id}`), ({ status }) => status === 200)
            }
          })
      )
      for (const [fan, { id }] of [[jo, eva], [kim, eva], [sam, jo]]) yield* fan.ok("POST", `v1/accounts/${id}/follow`)
      const readersOf = (post) =>
        Effect.map(
          Effect.filter(Object.entries({ eva, jo, kim, sam }), ([, person]) => person.reads(post)),
          (found) => found.map(([name]) => name).join(" ")
        )
      const sql = yield* SqlClient.SqlClient
      yield* Effect.gen(() => story({ client, eva, jo, kim, readersOf, sam, sql }))
    }, Effect.scoped),
    options
  )
