/** The parts of push messages that need no server. */
import { assert, it } from "@effect/vitest"
import * as WebPush from "@rookery/domain/push/WebPush"
import { Redacted } from "effect"
import { payloadOf, type Shown } from "../../../src/features/push/PushPayload.ts"
import * as SealedTokens from "../../../src/features/push/SealedTokens.ts"
import { bytesOf, decrypt, makeDevice } from "../../fixtures/PushDevice.ts"

it("the tests' device decrypts the example of RFC 8291", () => {
  const device = makeDevice(bytesOf("q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94"), bytesOf("BTBZMqHH6r4Tts7J_aSIgg"))
  const body = bytesOf(
    "DGv6ra1nlYgDCS1FRnbzlwAAEABBBP4z9KsN6nGRTbVYI_c7VJSPQTBtkgcy27mlmlMoZIIgDll6e3vCYLocInmYWAmS6TlzAC8wEqKK6PBru3jl7A_" +
      "yl95bQpu6cVPTpK4Mqgkf1CXztLVBSt2Ks3oZwbuwXPXLWyouBWLVWGNWQexSgSxsj_Qulcy4a-fN"
  )
  const text = decrypt(device, { "content-encoding": "aes128gcm" }, body)
  assert.strictEqual(text, "When I grow up, I want to be a watermelon")
})

const mention = (name: string, status: Partial<NonNullable<Shown["status"]>>): string => {
  const account = { acct: "bob", display_name: name, avatar_static: "https://rookery.example/bob.png" }
  return payloadOf(
    { id: "7", type: "mention", account, status: { id: "9", account, content: "", spoiler_text: "", ...status } },
    { accountId: 1n, language: "en", token: "t".repeat(256) }
  )
}

it("a message has plain text, keeps warnings, and fits into 4 kB", () => {
  const content = '<p class="quote-inline">RE: <a href="x">x</a></p><p>a &lt;b&gt; &amp;amp;<br>c</p><p><a>#d</a>e</p>'
  assert.include(JSON.parse(mention("$& %", { content })), { title: "$& % mentioned you", body: "a <b> &amp; c #de" })
  assert.include(JSON.parse(mention("", { content, spoiler_text: "Film" })), {
    title: "bob mentioned you",
    body: "Film"
  })
  const filtered = [
    { filter: { title: "Only in Home", filter_action: "warn", context: ["home"] } },
    { filter: { title: "Politics", filter_action: "warn", context: ["notifications"] } }
  ]
  assert.include(JSON.parse(mention("", { content, spoiler_text: "Vote", filtered })), { body: "Politics" })
  for (const text of ["👨‍👩‍👧‍👦", "\u20dd", "語", '"', "\u0001a"].map((character) => character.repeat(5_000))) {
    assert.isBelow(Buffer.byteLength(mention(text, { content: text })), 2_500)
  }
})

it("a sealed token opens only with its secret and its hash", () => {
  const secret = Redacted.make("one")
  const sealed = SealedTokens.seal(secret, "hash", "token")
  assert.strictEqual(SealedTokens.open(secret, "hash", sealed), "token")
  assert.isUndefined(SealedTokens.open(Redacted.make("two"), "hash", sealed))
  assert.isUndefined(SealedTokens.open(secret, "other", sealed))
})

it("pauses grow to an hour, and only some responses are retried", () => {
  const pauses = [1, 2, 3, 4, 5, 6, 7].map((attempt) => WebPush.pauseSecondsAfter(attempt))
  assert.deepStrictEqual(pauses, [2, 8, 32, 128, 512, 2_048, 3_600])
  assert.deepStrictEqual([60, 1e9].map((asked) => WebPush.pauseSecondsAfter(1, asked)), [60, 3_600])
  assert.strictEqual(
    [201, 301, 400, 404, 406, 408, 410, 413, 429, 503].map(WebPush.outcomeOf).join(" "),
    "sent refused refused gone retry retry gone refused retry retry"
  )
})
