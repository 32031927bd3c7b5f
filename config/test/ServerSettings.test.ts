import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { natsUrl, redisUrl } from "../src/ServerSettings.ts"
import * as Topology from "../src/Topology.ts"

describe("NATS_URL", () => {
  it.each([
    ["nats://bus", "nats://bus:4222"],
    ["nats://one:4223,tls://hunter2@[::1]", "tls://***@one:4223,[::1]:4222"],
    ["nats://ann:hunter2:@,x@one,two:1", "nats://ann:***@one:4222,two:1"]
  ])("may be %s, and is shown without secrets", (text, shown) => {
    assert.strictEqual(natsUrl.show(natsUrl.read(text)), shown)
  })

  it.each(["bus:4222", "ws://bus", "nats://", "nats://one,", "nats://one:99999", "nats://a:b@one,nats://a:c@two"])(
    "may not be %s",
    (text) => assert.isUndefined(natsUrl.read(text))
  )
})

describe("REDIS_URL", () => {
  it("may name Sentinels, and is shown without secrets", () => {
    const shown = redisUrl.show(redisUrl.read("rediss+sentinel://:hunter2@one,two:1/main/2?sentinelPassword=hunter2"))
    assert.strictEqual(shown, "rediss+sentinel://:***@one,two:1/main/2?sentinelPassword=***")
  })

  it.each(["redis+sentinel://one", "redis+sentinel://one/main/x", "redis+sentinel://one/main?sentinelpasword=x"])(
    "may not be %s",
    (text) => assert.isUndefined(redisUrl.read(text))
  )
})

describe("a topology", () => {
  const withNats = (url: string) => {
    const nats = { url, leafUrl: "tls://one:7422,tls://two:7422" }
    return Topology.parse(JSON.stringify({ datacenters: [{ name: "east", machines: { first: 0, last: 1 }, nats }] }))
  }

  it.effect("may name several servers of NATS, but no login", () =>
    Effect.gen(function*() {
      assert.strictEqual((yield* withNats("tls://one,tls://two")).datacenters[0]!.nats!.url, "tls://one,tls://two")
      assert.include((yield* Effect.flip(withNats("tls://one,tls://a:b@two"))).reason, "url")
    }))
})
