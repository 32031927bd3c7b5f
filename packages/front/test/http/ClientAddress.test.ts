import { assert, describe, it } from "@effect/vitest"
import type { IncomingMessage } from "node:http"
import * as ClientAddress from "../../src/http/ClientAddress.ts"

const requestFrom = (remoteAddress: string, forwarded?: string) =>
  ({
    socket: { remoteAddress },
    headers: forwarded === undefined ? {} : { "x-forwarded-for": forwarded }
  }) as unknown as IncomingMessage

describe("a client's address", () => {
  it("is the peer's, unless the peer is a proxy of ours", () => {
    const addressOf = ClientAddress.make(["10.0.0.0/8", "fd00::/8"])
    assert.strictEqual(addressOf(requestFrom("203.0.113.1", "1.1.1.1")), "203.0.113.1")
    assert.strictEqual(addressOf(requestFrom("::ffff:10.0.0.1", "1.1.1.1")), "1.1.1.1")
    assert.strictEqual(addressOf(requestFrom("fd00::1", "2001:db8::1, 10.0.0.2")), "2001:db8::1")
    assert.strictEqual(addressOf(requestFrom("10.0.0.1", "nonsense, 10.0.0.2")), "10.0.0.2")
    assert.strictEqual(addressOf(requestFrom("10.0.0.1")), "10.0.0.1")
    assert.strictEqual(ClientAddress.networkOf("2001:db8::ff"), "2001:db8:0:0")
    assert.strictEqual(ClientAddress.networkOf("::1"), "0:0:0:0")
    assert.strictEqual(ClientAddress.networkOf("203.0.113.1"), "203.0.113.1")
  })

  it("may come with a port", () => {
    const addressOf = ClientAddress.make(["10.0.0.0/8"])
    for (const [header, address] of [
      ["203.0.113.1:50123", "203.0.113.1"],
      ["1.1.1.1, 203.0.113.1:1, 10.0.0.2:443", "203.0.113.1"],
      ["[2001:db8::1]:50123", "2001:db8::1"],
      ["[2001:db8::1]", "2001:db8::1"],
      ["[::ffff:203.0.113.1]:80", "203.0.113.1"],
      ["2001:db8::1:443", "2001:db8::1:443"],
      ["999.0.113.1:80", "10.0.0.1"],
      ["203.0.113.1:http", "10.0.0.1"]
    ]) assert.strictEqual(addressOf(requestFrom("10.0.0.1", header)), address)
  })
})
