/** Every module that a release exported still has its specifier, and all of its exported names. */
import { assert, it } from "@effect/vitest"
import { lastRelease } from "@rookery/scripts/internal/imports/Exports"
import { exportedNames } from "@rookery/scripts/internal/imports/SourceFile"
import { execFileSync, spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { posix } from "node:path"
import { releases } from "./Releases.ts"

const cwd = import.meta.dirname
const git = (args, input?) => execFileSync("git", args, { cwd, input, maxBuffer: 1 << 27 })

/** Reads the sources and manifests of a release with one process. Git writes a line with its size before each. */
const filesOf = (commit) => {
  const paths = git(["ls-tree", "-r", "--full-tree", "--name-only", commit]).toString().split("\n")
    .filter((path) => path.endsWith("/package.json") || (path.includes("/src/") && path.endsWith(".ts")))
    .filter((path) => !path.endsWith(".d.ts"))
  let rest = git(["cat-file", "--batch"], paths.map((path) => `${commit}:${path}\n`).join(""))
  return new Map(paths.map((path) => {
    const start = rest.indexOf("\n") + 1
    const end = start + Number(rest.toString("utf8", 0, start).split(" ")[2])
    const text = rest.toString("utf8", start, end)
    rest = rest.subarray(end + 1)
    return [path, text]
  }))
}

/** Returns each specifier with its file. A `*` stands for any text. */
const modulesOf = (files) =>
  [...files].filter(([path]) => path.endsWith("/package.json")).flatMap(([manifest, text]) => {
    const { exports = {}, name } = JSON.parse(text)
    return Object.entries(exports).flatMap(([key, target]) => {
      const specifier = name + key.slice(1)
      const [start, end] = posix.join(posix.dirname(manifest), target).split("*")
      if (end === undefined) return [[specifier, start]]
      return [...files.keys()].filter((path) => path.startsWith(start) && path.endsWith(end))
        .map((path) => [specifier.replace("*", path.slice(start.length, -end.length)), path])
    })
  })

/** Follows `export * from` to the modules beside the file. */
const namesIn = (file, read) => {
  const text = read(file)
  const others = [...text.matchAll(/^export \* from "(\.[^"]+)"/gm)]
  return [...exportedNames(file, text), ...others.flatMap(([, other]) => namesIn(posix.join(file, "..", other), read))]
}

const { resolve } = createRequire(import.meta.url)

const namesToday = (specifier) => {
  try {
    return namesIn(resolve(specifier), (file) => readFileSync(file, "utf8"))
  } catch (error) {
    return assert.fail(`${specifier} does not resolve: ${String(error)}`)
  }
}

// The first release promised nothing about modules.
it.for(releases.slice(1))("the packages export everything that they exported in $commit", ({ commit }, { skip }) => {
  const isInHistory = spawnSync("git", ["cat-file", "-e", commit], { cwd }).status === 0
  skip(!isInHistory, `NOT tested: git does not have commit ${commit}. Use a full clone`)
  const files = filesOf(commit)
  const modules = modulesOf(files)
  const lost = modules.flatMap(([specifier, path]) => {
    const now = namesToday(specifier)
    return namesIn(path, (file) => files.get(file)).filter((name) => !now.includes(name))
      .map((name) => `${specifier}: ${name}`)
  })
  assert.isAbove(modules.length, 800)
  assert.deepStrictEqual(lost, [])
})

it("the exports are generated from the last release", () => {
  assert.strictEqual(lastRelease, releases.at(-1).commit)
})
