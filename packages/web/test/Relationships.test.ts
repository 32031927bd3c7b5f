import { expect, test } from "vitest"
import type { Api } from "../src/api/Api.ts"
import { readRelationship } from "../src/api/Relationships.ts"

/** An API that knows everybody except `missing`, and notes which ids each request names. */
const makeApi = (requests: Array<ReadonlyArray<string>>): Api =>
  ({
    v1: {
      accounts: {
        relationships: {
          fetch: ({ id }: { readonly id: ReadonlyArray<string> }) => {
            requests.push(id)
            return Promise.resolve(id.filter((one) => one !== "missing").map((one) => ({ id: one })))
          }
        }
      }
    }
  }) as unknown as Api

test("relations that are asked for at the same time share requests of at most 40", async () => {
  const requests: Array<ReadonlyArray<string>> = []
  const api = makeApi(requests)
  const ids = Array.from({ length: 41 }, (_, i) => String(i))
  const found = await Promise.all(ids.map((id) => readRelationship(api, id)))
  expect(found.map(({ id }) => id)).toEqual(ids)
  expect(requests.map(({ length }) => length)).toEqual([40, 1])
})

test("an unknown account fails alone", async () => {
  const api = makeApi([])
  const [known, unknown] = await Promise.allSettled([readRelationship(api, "1"), readRelationship(api, "missing")])
  expect([known.status, unknown.status]).toEqual(["fulfilled", "rejected"])
})
