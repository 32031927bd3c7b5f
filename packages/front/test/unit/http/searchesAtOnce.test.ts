import { assert, describe, it } from "@effect/vitest"
import type { IncomingMessage, ServerResponse } from "node:http"
import * as ActiveRequests from "../../../src/http/ActiveRequests.ts"
import * as Peers from "../../../src/http/Peers.ts"
import { defaultLimits as limits } from "../../../src/Settings.ts"

describe("an account with many searches under way", () => {
  it("gets no further search until one ends, but everything else", () => {
    const peers = Peers.make({ limits, addressOf: () => "192.0.2.1", isProxy: () => false, isExempt: () => false })
    const active = ActiveRequests.make(limits, peers)
    const entries: Array<ActiveRequests.Entry> = []
    const take = (account: number, isSearch: boolean) => {
      entries.push(active.open(peers.begin({ socket: {} } as IncomingMessage), 1_000))
      return active.takeAccount(entries.at(-1)!, account, isSearch)
    }
    const close = (entry: ActiveRequests.Entry) => active.close(entry, { writableFinished: true } as ServerResponse, 0)
    for (let i = 0; i < ActiveRequests.searchesPerAccountMax; i++) assert.isTrue(take(1, true))
    assert.deepStrictEqual([take(1, true), take(1, false), take(2, true)], [false, true, true])
    close(entries[0]!)
    assert.isTrue(take(1, true))
    entries.forEach(close)
  })
})
