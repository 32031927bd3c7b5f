/** What a release exported accepts its old arguments, and its results still have their type. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync, realpathSync } from "node:fs"
import { checkoutOf, hasCommit } from "../../cluster/PreviousVersion.ts"
import * as Program from "../../cluster/Program.ts"
import { isAtLeast, releases } from "../Releases.ts"
import { filesOf, finder } from "./Breaks.ts"
import { fileToday, modulesIn, open } from "./Compiler.ts"
import { exceptions, madeByRookery } from "./Exceptions.ts"

/** 0.1 promised nothing about modules. */
const promising = releases.filter(({ version }) => isAtLeast(version, "0.2"))

const modulesOf = Effect.fnUntraced(function*({ commit }, skip) {
  skip(!(yield* hasCommit(commit)), `NOT tested: git does not have commit ${commit}. Use a full clone`)
  return modulesIn(realpathSync(yield* checkoutOf(commit)))
})

const isBreakOf = ({ version }) => (line) =>
  !exceptions.some(({ lines, upTo = version }) => isAtLeast(upTo, version) && lines.test(line))

it.live("the modules of each release still work for its programs", ({ skip }) =>
  Effect.gen(function*() {
    const all = yield* Effect.forEach(promising, (release) => modulesOf(release, skip))
    for (const modules of all) assert.isAbove(modules.size, 900)
    using program = open(yield* Program.folder, all.flatMap(filesOf))
    const unused = new Set(madeByRookery)
    const find = finder(program, (name) => (unused.delete(name), madeByRookery.includes(name)))
    const found = all.map(find)
    const breaks = found.flatMap((lines, at) =>
      lines.filter(isBreakOf(promising[at])).map((line) => `${promising[at].version} ${line}`)
    )
    const stale = exceptions.filter(({ lines }) => !found.flat().some((line) => lines.test(line))).map(({ why }) => why)
    const problems = [...breaks, ...[...stale, ...unused].map((entry) => `no longer in Exceptions.ts: ${entry}`)]
    assert.isEmpty(problems, `\n${problems.join("\n")}\n`)
  }), 900_000)

/** A module, a text in its file today, what replaces that, and the line that must then be found. */
const edits = [
  [
    "domain/text/TextLength",
    "export { cut }",
    "export { cutTo as cut }\nconst cutTo = (text: string, max: number, end: string) => cut(text, max) + end",
    "cut: required end"
  ],
  ["front/routes/markers", "const routes = (deps: Needs", "$& & { added: number }", "routes(deps): required added"],
  ["front/routes/lists", "interface Needs extends Pick<Deps, ", `$&"tables" | `, "routes(deps): required tables"],
  ["front/oauth/Secrets", /const digest = .*/, "const digest = (_: string) => 1", "digest(): changed string to number"],
  ["front/oauth/Scopes", "export const covers", "const covers", "covers: removed"],
  ["domain/Snowflake", "const floorAt = (millis: number)", "const floorAt = ()", "floorAt: dropped millis"]
] as const

it.live("finds breaks that are made on purpose", ({ skip }) =>
  Effect.gen(function*() {
    const released = yield* modulesOf(promising.at(-1), skip)
    const modules = new Map(edits.map(([name]) => [`@rookery/${name}`, released.get(`@rookery/${name}`)]))
    const edited = new Map(edits.map(([name, text, replacement]) => {
      const file = fileToday(`@rookery/${name}`)
      return [file, readFileSync(file, "utf8").replace(text, replacement)]
    }))
    using program = open(yield* Program.folder, filesOf(modules), edited)
    const found = finder(program, (name) => madeByRookery.includes(name))(modules).filter(isBreakOf(promising.at(-1)))
    assert.sameMembers(found, edits.map(([name, , , line]) => `${name} ${line}`))
  }), 300_000)
