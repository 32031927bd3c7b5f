/** The promised names of modules are those of the releases, no more and no fewer, and Node can load them. */
import { assert, it } from "@effect/vitest"
import { lastRelease } from "@rookery/scripts/internal/imports/Exports"
import { Effect } from "effect"
import { spawnSync } from "node:child_process"
import { checkoutOf, hasCommit } from "../../cluster/PreviousVersion.ts"
import { commitOf } from "../Releases.ts"
import { fileToday, modulesIn, root } from "./Compiler.ts"

const promised = [...modulesIn(root).keys()]

it.live("the list of promised modules has not changed since 0.4", ({ skip }) =>
  Effect.gen(function*() {
    assert.strictEqual(lastRelease, commitOf("0.4"))
    skip(!(yield* hasCommit(lastRelease)), `NOT tested: git does not have commit ${lastRelease}. Use a full clone`)
    const released = [...modulesIn(yield* checkoutOf(lastRelease)).keys()]
    assert.deepStrictEqual(promised.filter((name) => !released.includes(name)), [], "are new")
    assert.deepStrictEqual(released.filter((name) => !promised.includes(name)), [], "are gone")
  }))

/** Importing one of these runs it: programs, threads, and scripts for browsers. Other tests start them. */
const entryPoints = [
  ...["cluster/build", "cluster/rookery", "cluster/singleProcess", "graph/jobs/threadMain"],
  ...["checkImports", "checkRegexes", "localCluster", "test", "writeDashboards"].map((name) => `scripts/${name}`),
  ...["web/boot", "web/offline/worker", "web/server/threadMain"]
].map((name) => `@rookery/${name}`)

/** These import components or use the document. They have needed a bundler in every release. */
const forBrowsers = [
  ...["pages/settings/account/useConfirmed", "parts/reactAria", "people/useRelation"],
  ...["posts/usePostActions", "write/postItems", "write/useSend"]
].map((name) => `@rookery/web/${name}`)

const importAll = `
  for (const name of JSON.parse((await import("node:fs")).readFileSync(0))) {
    await import(name).catch((error) => console.log(name + ": " + error.message))
  }
  console.log("done")`

it("plain Node loads every promised module", () => {
  const others = [...entryPoints, ...forBrowsers]
  for (const name of others) assert.isDefined(fileToday(name), name)
  const input = JSON.stringify(promised.filter((name) => !others.includes(name)))
  const args = ["--input-type=module", "--eval", importAll]
  const { stderr, stdout } = spawnSync(process.execPath, args, {
    cwd: root,
    input,
    encoding: "utf8",
    env: {},
    timeout: 240_000
  })
  assert.strictEqual(stdout, "done\n", stdout + stderr)
}, 300_000)
