/** The system's resolver is a fake here, and the only server is on loopback. */
import { assert, it } from "@effect/vitest"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import * as GuardedClient from "../../src/outgoing/GuardedClient.ts"
import * as OwnersHosts from "../../src/outgoing/OwnersHosts.ts"

const limits = { millisMax: 20_000, redirectsMax: 0, perHostAtOnce: 8, perHostPerMinute: 100 }

it.live("a name that the system knows is reached only in an allowed network", () =>
  Effect.scoped(Effect.gen(function*() {
    const receiver = yield* WebhookReceiver.start
    const outgoing = { resolve: OwnersHosts.makeResolver(() => Promise.resolve([{ address: "127.0.0.1" }])) }
    const send = (webhookNetworks: Array<string>) =>
      GuardedClient.make(OwnersHosts.outgoingOf({ outgoing, webhookNetworks }), limits)
        .send({ url: receiver.url.replace("127.0.0.1", "receiver.test"), bytesMax: 10 })
    assert.strictEqual((yield* Effect.flip(send([]))).reason, "forbidden")
    assert.isEmpty(receiver.requests)
    assert.strictEqual((yield* send(["127.0.0.1"])).status, 200)
  })))

it("a slow name has one lookup at a time, and its callers can give up", async () => {
  const lookups = []
  const resolve = OwnersHosts.makeResolver(() => new Promise((answer) => lookups.push(answer)))
  const [impatient, patient] = [new AbortController(), new AbortController()]
  const [first, second] = [resolve("a.test", impatient.signal), resolve("a.test", patient.signal)]
  impatient.abort()
  assert.match(await first.then(String, String), /not resolved in time/)
  assert.lengthOf(lookups, 1)
  lookups[0]([{ address: "127.0.0.1" }])
  assert.deepStrictEqual(await second, ["127.0.0.1"])
  void resolve("a.test", patient.signal)
  assert.lengthOf(lookups, 2)
})
