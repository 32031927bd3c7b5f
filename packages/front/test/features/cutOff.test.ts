/** The demo and a rehearsal have a `standIn`. Then the hosts that the owner has set up are not contacted either. */
import { assert, expect, it } from "@effect/vitest"
import { Effect } from "effect"
import * as OpenId from "../../src/features/logIn/sso/OpenId.ts"
import * as OwnersServer from "../../src/features/mail/OwnersServer.ts"
import { noOtherSite } from "../../src/outgoing/GuardedClient.ts"

const settings = { publicUrl: "http://127.0.0.1", title: "", outgoing: { standIn: () => undefined } }

it("the mail server has no address", async () => {
  const server = { host: "127.0.0.1", port: 2_525, username: "", password: "", sender: "a@example.org" }
  const { allowedAddresses } = OwnersServer.settingsOf({ ...settings, webhookNetworks: ["127.0.0.1"] }, server)
  await expect(allowedAddresses(new AbortController().signal)).rejects.toThrow(noOtherSite)
})

it.effect("the identity provider is not asked", () =>
  Effect.map(
    Effect.flip(OpenId.make(settings).discover({ issuer: "not an address" })),
    (reason) => assert.strictEqual(reason, noOtherSite)
  ))
