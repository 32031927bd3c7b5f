/**
 * Gives each parser damaged inputs, and inputs of the largest size that consist of tiny parts. None may take much time
 * or memory, or fail in a way that its callers do not expect. `ROOKERY_FUZZ_CASES` sets the number of random cases.
 */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { fileURLToPath } from "node:url"
import { inject } from "vitest"
import * as Program from "../cluster/Program.ts"

const cases = Number(process.env["ROOKERY_FUZZ_CASES"] ?? 30)
const millisMax = 400_000 + 500 * cases

it.live(
  "no input makes a parser fail unexpectedly, or exceed its time or memory",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const seed = inject("oracleSeed")
      const main = fileURLToPath(new URL("./fuzzMain.ts", import.meta.url))
      const args = ["--expose-gc", "--max-old-space-size=400", main, `${seed}`, `${cases}`]
      const { ended } = yield* Program.startCommand(process.execPath, args, { MALLOC_MMAP_THRESHOLD_: `${2 ** 20}` })
      const { code, output } = yield* Effect.timeout(ended, millisMax)
      assert.strictEqual(code, 0, `run again with ROOKERY_SEED=${seed}\n${output.slice(-2_000)}`)
    })),
  millisMax + 10_000
)
