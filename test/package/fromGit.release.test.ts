/** Installs the package from a git URL, which builds it in a clean clone, and runs it with npx. */
import { assert, beforeAll, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { join } from "node:path"
import * as Steps from "../docs/Steps.ts"
import { makeRepository } from "./Install.ts"
import { firstVisit, INSTALL_MS, installation, RUNNING, type, USE_MS, useFolder } from "./Installation.ts"

const top = useFolder()

describe("a git URL", () => {
  const folder = join(top, "from-git")
  const [npx, rookery, ...start] = Steps.startInstalled.split(" ")
  const { run, serve } = installation(folder, [npx, "--no", "--", rookery], undefined)

  beforeAll(async () => {
    const url = await makeRepository(join(top, "repository"))
    await type(`mkdir '${folder}' && cd '${folder}'`, Steps.installFromGit.replace("git+file:///path/to/checkout", url))
  }, INSTALL_MS)

  it.live(
    "gives a server that knows its commit, names its own command, and stops with npx",
    () =>
      Effect.scoped(Effect.gen(function*() {
        assert.match(yield* run(["--version"]), /\(build [0-9a-f]{7,} of /)
        const { stop, url } = yield* serve(start, RUNNING)
        yield* firstVisit(url)
        // The output ends only when the server has ended too.
        const { output } = yield* stop
        assert.include(output, "stopping")
        assert.include(output, "npx rookery ")
        assert.notInclude(output, "npm run")
      })),
    USE_MS
  )
})
