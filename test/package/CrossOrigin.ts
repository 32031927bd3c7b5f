import { assert } from "@effect/vitest"
import { Effect } from "effect"

/** Checks what a browser checks before a page of another origin may read the error of a `DELETE` with a token. */
export const assertReadableByOtherOrigins = (url: string) =>
  Effect.promise(async () => {
    const origin = "https://app.example"
    const asked = { "access-control-request-method": "DELETE", "access-control-request-headers": "authorization" }
    const preflight = await fetch(url, { method: "OPTIONS", headers: { origin, ...asked } })
    const allowed = ["origin", "methods", "headers"].map((name) =>
      preflight.headers.get(`access-control-allow-${name}`)
    )
    assert.deepStrictEqual([preflight.status, ...allowed], [204, "*", "*", "Authorization, *"])

    const response = await fetch(url, { method: "DELETE", headers: { origin, authorization: "Bearer token" } })
    assert.isAtLeast(response.status, 500)
    assert.strictEqual(response.headers.get("access-control-allow-origin"), "*")
    assert.deepStrictEqual(await response.json(), { error: "The server is unavailable" })
  })
