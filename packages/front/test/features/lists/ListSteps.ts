/** Requests about lists, for their tests. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import type { Client, Someone } from "../../fixtures/FrontFixture.ts"

export type Item = { readonly id: string }

/** Sends requests as one person. */
export const speak = (client: Client, me: Someone) => {
  const { token } = me
  const make = (title: string, more: object = {}) =>
    Effect.map(client.ok("POST", "/api/v1/lists", { token, json: { title, ...more } }), (list) => {
      assert.deepStrictEqual(problems("List", list), [])
      return list.id as string
    })
  const ids = (path: string) =>
    Effect.map(client.ok("GET", path, { token }), (items: ReadonlyArray<Item>) => items.map(({ id }) => id))
  const refusal = (method: string, path: string, json: object = {}) =>
    Effect.map(
      client.call(method, path, method === "GET" ? { token } : { token, json }),
      ({ body, status }): ReadonlyArray<unknown> => {
        assert.deepStrictEqual(problems("Error", body), [])
        return [status, body.error]
      }
    )
  return {
    make,
    ids,
    refusal,
    add: (list: string, ...people: ReadonlyArray<Item>) =>
      client.ok("POST", `/api/v1/lists/${list}/accounts`, { token, json: { account_ids: people.map(({ id }) => id) } }),
    drop: (list: string, ...people: ReadonlyArray<Item>) =>
      client.ok("DELETE", `/api/v1/lists/${list}/accounts`, {
        token,
        json: { account_ids: people.map(({ id }) => id) }
      }),
    change: (list: string, json: object) => client.ok("PUT", `/api/v1/lists/${list}`, { token, json }),
    timeline: (list: string, query = "") => ids(`/api/v1/timelines/list/${list}${query}`),
    home: ids("/api/v1/timelines/home"),
    follow: (other: Item) => client.ok("POST", `/api/v1/accounts/${other.id}/follow`, { token })
  }
}

export const people = (client: Client, ...names: ReadonlyArray<string>) => Effect.forEach(names, client.signUp)

export const notThere = [404, "Record not found"]
