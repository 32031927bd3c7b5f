import { assert, it } from "@effect/vitest"
import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

it("resolves a name once for this checkout, and gives another checkout its own module", () => {
  using other = mkdtempDisposableSync(join(tmpdir(), "rookery-other-"))
  const [name, folder] = ["@rookery/domain/Limits", join(other.path, "node_modules/@rookery/domain")]
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, "package.json"), JSON.stringify({ exports: { "./Limits": "./old.mjs" } }))
  writeFileSync(join(folder, "old.mjs"), "")
  writeFileSync(join(other.path, "main.mjs"), `export default import.meta.resolve("${name}")`)
  const script = `
    import { registerHooks } from "node:module"
    let count = 0
    registerHooks({ resolve: (name, context, next) => (count += name === "${name}", next(name, context)) })
    await import("../src/cacheResolutions.ts")
    const before = import.meta.resolve("${name}")
    const { default: elsewhere } = await import(process.argv[1])
    console.log(...[before, elsewhere, import.meta.resolve("${name}")].map((url) => url.split("/").at(-1)), "" + count)`
  const args = ["--input-type=module", "--eval", script, join(other.path, "main.mjs")]
  const output = execFileSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" })
  assert.strictEqual(output, "Limits.ts old.mjs Limits.ts 2\n")
})
