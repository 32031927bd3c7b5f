import { assert, it } from "@effect/vitest"
import * as WebApp from "@rookery/cluster/dependencies/WebApp"
import { accountsKey } from "@rookery/web/StorageKeys"
import { Effect } from "effect"
import * as CutCells from "../datacenters/CutCells.ts"
import { startTestBrowser } from "./Browser.ts"
import { soon, visit } from "./Site.ts"

it.live("a message that another cell sent during a cut appears without a reload (I9)", () =>
  Effect.gen(function*() {
    const { ann, bob, ...cells } = yield* CutCells.start(yield* WebApp.load({ webApp: true }))
    yield* ann.follow(bob.id)
    const site = { browser: yield* startTestBrowser, url: ann.frontsUrl }
    const accounts = [{ id: ann.id, acct: "ann", displayName: "Ann", avatar: "", token: ann.token }]
    const localStorage = [{ name: accountsKey, value: JSON.stringify({ accounts, current: ann.id }) }]
    const storageState = { cookies: [], origins: [{ origin: site.url, localStorage }] }
    const { page } = yield* Effect.promise(() => visit(site, "/api/v1/streaming/health", { storageState }))
    const frames = []
    let connections = 0
    page.on("websocket", (socket) => {
      connections++
      socket.on("framesent", ({ payload }) => frames.push(payload))
      socket.on("framereceived", ({ payload }) => frames.push(payload))
    })
    const hasFrame = (text) => Effect.promise(() => soon(() => assert.include(frames.join(), text)))
    const shows = (text) => Effect.promise(() => page.locator("main").getByText(text).waitFor())
    yield* Effect.promise(() => page.goto("/conversations"))
    yield* hasFrame("direct")
    yield* bob.post("@ann before the cut", { visibility: "direct" })
    yield* shows("before the cut")

    cells.cut()
    const message = yield* bob.post("@ann during the cut", { visibility: "direct" })
    cells.resumeReplication()
    yield* cells.delivered(message)
    yield* ann.post("goes ahead")
    yield* hasFrame("goes ahead")
    assert.notInclude(frames.join(), "during the cut")

    cells.resumeReads()
    yield* hasFrame("during the cut")
    yield* shows("during the cut")
    assert.strictEqual(connections, 1)
  }), 300_000)
