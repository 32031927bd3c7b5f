/** Every module of the last release still has its specifier, and all of its exported names. */
import { assert, it } from "@effect/vitest"
import { exportedNames } from "@rookery/scripts/imports/SourceFile"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
import { commit, isInHistory } from "../cluster/PreviousVersion.ts"

const git = (args, input?) => execFileSync("git", args, { cwd: import.meta.dirname, input, maxBuffer: 1 << 26 })

/** Reads many files of the release with one process. Git writes a line with its size before each. */
const readReleased = (paths) => {
  let rest = git(["cat-file", "--batch"], paths.map((path) => `${commit}:${path}\n`).join(""))
  return paths.map(() => {
    const start = rest.indexOf("\n") + 1
    const end = start + Number(rest.toString("utf8", 0, start).split(" ")[2])
    const text = rest.toString("utf8", start, end)
    rest = rest.subarray(end + 1)
    return text
  })
}

const { resolve } = createRequire(import.meta.url)

/** Follows `export * from` to the modules beside the file. */
const namesIn = (file) => {
  const text = readFileSync(file, "utf8")
  const others = [...text.matchAll(/^export \* from "(\.[^"]+)"/gm)].map(([, other]) => join(dirname(file), other))
  return [...exportedNames(file, text), ...others.flatMap(namesIn)]
}

const lostOf = (path, text) => {
  const [folder, module] = path.slice(0, -".ts".length).split("/src/")
  const specifier = `@rookery/${folder.split("/").at(-1)}/${module}`
  const now = namesIn(resolve(specifier))
  return exportedNames(path, text).filter((name) => !now.includes(name)).map((name) => `${specifier}: ${name}`)
}

it("the packages export everything that they exported in the last release", async ({ skip }) => {
  skip(!(await Effect.runPromise(isInHistory)), `NOT tested: git does not have commit ${commit}. Use a full clone`)
  const paths = git(["ls-tree", "-r", "--full-tree", "--name-only", commit]).toString().split("\n")
    .filter((path) => path.includes("/src/") && path.endsWith(".ts") && !path.endsWith(".d.ts"))
  const texts = readReleased(paths)
  assert.isAbove(paths.length, 800)
  assert.deepStrictEqual(paths.flatMap((path, index) => lostOf(path, texts[index])), [])
})
