import { assert, it } from "@effect/vitest"
import { execFileSync, spawnSync } from "node:child_process"

const isAllowed = spawnSync("chrt", ["--batch", "0", "true"]).status === 0

it.runIf(isAllowed)("programs that start after runAsBatch have the policy for batch work", () => {
  const script = `
    import { runAsBatch } from "${import.meta.resolve("../src/testing/Scheduling.ts")}"
    import { execSync } from "node:child_process"
    const show = () => execSync("chrt --pid $$", { stdio: "inherit" })
    show()
    runAsBatch()
    show()`
  // This run has the policy already.
  const output = execFileSync("chrt", ["--other", "0", process.execPath, "--input-type=module", "--eval", script])
  assert.deepStrictEqual(output.toString().match(/SCHED_\w+/g), ["SCHED_OTHER", "SCHED_BATCH"])
})
