import { assert, it } from "@effect/vitest"
import * as CellFolder from "@rookery/cluster/local/CellFolder"
import { loadOne } from "@rookery/config/Load"
import { Effect } from "effect"

it.effect.each([
  { file: "10.0.0.1", env: undefined, trusted: ["127.0.0.1", "::1", "10.0.0.1"] },
  { file: "10.0.0.1", env: "10.0.0.2", trusted: ["10.0.0.2", "10.0.0.1"] },
  { file: "10.0.0.1", env: "none", trusted: ["10.0.0.1"] },
  { file: "none,10.0.0.1", env: undefined, trusted: ["10.0.0.1"] },
  { file: undefined, env: "none", trusted: [] }
])(
  "with $file in its file and $env in the environment, a cell trusts $trusted",
  ({ env, file, trusted }) =>
    Effect.gen(function*() {
      const merged = CellFolder.merge({ TRUSTED_PROXIES: file }, { TRUSTED_PROXIES: env })
      assert.deepStrictEqual(yield* CellFolder.withEnvironment(merged)(loadOne("trustedProxies")), trusted)
    })
)
