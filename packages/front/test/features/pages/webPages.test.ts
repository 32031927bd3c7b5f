import { afterEach, assert, beforeEach, describe, it, vi } from "@effect/vitest"
import { Effect } from "effect"
import type { WebApp } from "../../../src/features/pages/WebApp.ts"
import * as WebPageRoutes from "../../../src/features/pages/WebPageRoutes.ts"
import type { Request } from "../../../src/http/Route.ts"
import { settingsOf } from "../../fixtures/FrontFixture.ts"

/** Makes pages that read one answer of this size. `seen` gets the status of each such read. */
const setUp = (bytes: number) => {
  const seen: Array<number> = []
  const page: WebApp["page"] = async (_path, _query, _server, read) => {
    seen.push((await read("/api")).status)
    return { status: 200, type: "text/html", body: "" }
  }
  const routes = WebPageRoutes.routes(
    { settings: settingsOf({}) },
    { page, files: [], file: () => undefined },
    () => () => Promise.resolve({ status: 200, body: "x".repeat(bytes), link: undefined })
  )
  /** Asks for a page, and returns how many have been rendered 10 ms later. */
  const ask = async (pattern: string, address: string, isExempt = false) => {
    const request = {
      path: pattern,
      rawQuery: "",
      headers: {},
      address: () => address,
      isGone: () => false,
      isExempt
    } as Request
    Effect.runFork(routes.find((route) => route.pattern === pattern)!.handle(request))
    await vi.advanceTimersByTimeAsync(10)
    return seen.length
  }
  return { ask, seen }
}

describe("pages of the web app", () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  it("make an address pause, but not its start page, other addresses or exempt ones", async () => {
    const { ask, seen } = setUp(100_000)
    const [ann, bob] = ["192.0.2.1", "192.0.2.2"]
    assert.deepStrictEqual(
      [
        await ask("/:a", ann),
        await ask("/:a", ann),
        await ask("/", ann),
        await ask("/:a", bob),
        await ask("/:a", bob, true)
      ],
      [1, 1, 2, 3, 4]
    )
    await vi.advanceTimersByTimeAsync(1_000)
    assert.lengthOf(seen, 5)
  })

  it("leave out huge answers of the API", async () => {
    const { ask, seen } = setUp(2_000_000)
    await ask("/:a", "192.0.2.1")
    assert.deepStrictEqual(seen, [503])
  })
})
