/** Tests the page behind an invitation link that no longer works. */
import { assert, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { noPages, withFront } from "../../fixtures/FrontFixture.ts"
import { makeOwner } from "../../fixtures/SignUps.ts"

it.live("offers the ordinary sign-up, unless that needs an invitation too", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const owner = yield* makeOwner(client, yield* SqlClient.SqlClient)
      for (const [mode, isOffered] of [["open", true], ["approval", true], ["invitation", false]] as const) {
        yield* owner.options({ sign_up: mode })
        const { text } = yield* makeBrowser(client.base).visit("/sign-up?invite_code=0123456789abcdef01234567")
        assert.include(text, "no longer valid")
        assert.deepStrictEqual(
          [text.includes('href="/sign-up"'), text.includes("for an invitation link")],
          [isOffered, !isOffered]
        )
      }
    }), { web: noPages }))
