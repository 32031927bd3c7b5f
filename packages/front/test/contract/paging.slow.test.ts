/**
 * Pages through every list of the API. The lists are those whose operation takes `max_id`, so a new list fails here
 * until it has a row in `paging/Lists.ts`.
 */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import * as Document from "../../src/features/openApi/Document.ts"
import { useContract } from "../fixtures/ContractFile.ts"
import { isAnswered, nameOf, operations, routed } from "../fixtures/ContractPaths.ts"
import { type Client, eventually, settingsOf, withFront } from "../fixtures/FrontFixture.ts"
import * as Receivers from "../fixtures/Receivers.ts"
import * as Lists from "./paging/Lists.ts"
import { empty } from "./walk/Around.ts"

const ofContract = operations
  .filter((one) =>
    one.method === "GET" && isAnswered(one) && one.parameters.some(({ name }) => name === "max_id") &&
    !empty.has(nameOf(one))
  )
  .map(nameOf)
const described = Document.of(settingsOf({}), routed).paths
const own = routed
  .filter(({ method, pattern }) =>
    method === "GET" && pattern.startsWith("/api/x/") &&
    described[Document.pathOf(pattern)]?.["get"]?.parameters?.some(({ name }) => name === "max_id")
  )
  .map(({ method, pattern }) => `${method} ${pattern}`)
  // A selection has no pages. Its `max_id` is an upper bound for the accounts of a batch.
  .filter((name) => name !== "GET /api/x/admin/accounts/selection")

interface Page {
  readonly ids: ReadonlyArray<string>
  readonly next: string | undefined
  readonly prev: string | undefined
}

const link = (header: string | null, rel: string): string | undefined =>
  new RegExp(`<https://rookery\\.example([^>]*)>; rel="${rel}"`).exec(header ?? "")?.[1]

const page = (client: Client, { itemsOf, token }: Lists.List, path: string) =>
  Effect.map(client.call("GET", path, { token }), ({ body, headers, status, text }): Page => {
    assert.strictEqual(status, 200, `${path}: ${text}`)
    const items: ReadonlyArray<Lists.Item> = itemsOf === undefined ? body : itemsOf(body)
    const [next, prev] = [link(headers.get("link"), "next"), link(headers.get("link"), "prev")]
    return { ids: items.map(({ group_key: key, id, name }) => id ?? key ?? name ?? ""), next, prev }
  })

const pagesMax = 100

/** Follows the links in one direction until a page has none. */
const walk = (client: Client, list: Lists.List, from: string, rel: "next" | "prev") =>
  Effect.gen(function*() {
    const pages: Array<ReadonlyArray<string>> = []
    for (let at: string | undefined = from; at !== undefined && pages.length < pagesMax;) {
      const found: Page = yield* page(client, list, at)
      pages.push(found.ids)
      at = found[rel]
    }
    return pages
  })

const lengthMin = 5

const check = (client: Client, name: string, list: Lists.List) =>
  Effect.gen(function*() {
    const path = list.path.includes("?") ? `${list.path}&` : `${list.path}?`
    const { ids: whole } = yield* eventually(
      page(client, list, `${path}limit=40`),
      ({ ids }) => ids.length >= lengthMin
    )
    assert.lengthOf(new Set(whole), whole.length, `${name}: an item is there twice`)
    const down = yield* walk(client, list, `${path}limit=2`, "next")
    assert.deepStrictEqual(down.flat(), whole, `${name}: down`)
    const up = yield* walk(client, list, `${path}limit=2&min_id=0`, "prev")
    assert.deepStrictEqual(up.toReversed().flat(), whole, `${name}: up`)
    for (const pages of [down, up]) {
      assert.isTrue(pages.slice(0, -2).every((ids) => ids.length === 2), `${name}: only the last page is short`)
    }

    const second = yield* page(client, list, (yield* page(client, list, `${path}limit=2`)).next!)
    const fourth = /max_id=(\d+)/.exec(second.next!)![1]!
    const above = (bound: string) =>
      Effect.map(page(client, list, `${path}limit=2&${bound}=${fourth}`), ({ ids }) => ids)
    assert.deepStrictEqual(yield* above("since_id"), whole.slice(0, 2), `${name}: since_id has the newest`)
    assert.deepStrictEqual(yield* above("min_id"), whole.slice(1, 3), `${name}: min_id has the next ones`)
  })

describe("every list", () => {
  it.live("pages down and up, and shows each item once", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const lists = yield* Lists.make(client)
        const expected = useContract() ? [...ofContract, ...own] : [...new Set([...Object.keys(lists), ...own])]
        assert.sameMembers(Object.keys(lists), expected, "paging/Lists.ts must have a row for each list")
        for (const [name, list] of Object.entries(lists)) yield* check(client, name, list)
      }), { settings: Receivers.settings }), 120_000)
})
