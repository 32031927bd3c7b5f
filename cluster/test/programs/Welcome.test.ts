/** Tests the commands that `rookery start` suggests. */
import { assert, it } from "@effect/vitest"
import { welcome } from "../../src/programs/Welcome.ts"

it("a back end suggests an app, and no Mastodon client", () => {
  const addresses = { url: "http://127.0.0.1:8080", opsUrl: "http://127.0.0.1:9080" }
  const textWith = (backendOnly) => welcome("1.0.0", addresses, { dataDir: ".data", backendOnly })
  assert.match(textWith(undefined), /Mastodon client[^]*accounts create/)
  assert.notMatch(textWith(true), /Mastodon client|accounts create/)
  assert.include(textWith(true), "apps keys create")
})
