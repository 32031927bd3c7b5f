import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import * as Program from "../../cluster/Program.ts"
import { releases } from "../Releases.ts"
import { filesOf, finder } from "./Breaks.ts"
import { fileToday, open } from "./Compiler.ts"
import { compareFrom, isBreakOf, modulesOf } from "./Differences.ts"
import { madeByRookery } from "./Exceptions.ts"

it.live("the modules of each release still work for its programs", ({ skip }) =>
  Effect.gen(function*() {
    // 0.1 promised nothing about modules.
    const { breaks, unused } = yield* compareFrom("0.2", skip)
    const problems = [...breaks, ...unused.map((entry) => `no longer in Exceptions.ts: ${entry}`)]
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
  ["front/routes/filters", "interface Needs extends Pick<Deps, ", `$&"tables" | `, "routes(deps): required tables"],
  ["front/oauth/Secrets", /const digest = .*/, "const digest = (_: string) => 1", "digest(): changed string to number"],
  ["front/oauth/Scopes", "export const covers", "const covers", "covers: removed"],
  ["domain/Snowflake", "const floorAt = (millis: number)", "const floorAt = ()", "floorAt: dropped millis"]
] as const

it.live("finds breaks that are made on purpose", ({ skip }) =>
  Effect.gen(function*() {
    const released = yield* modulesOf(releases.at(-1), skip)
    const modules = new Map(edits.map(([name]) => [`@rookery/${name}`, released.get(`@rookery/${name}`)]))
    const edited = new Map(edits.map(([name, text, replacement]) => {
      const file = fileToday(`@rookery/${name}`)
      return [file, readFileSync(file, "utf8").replace(text, replacement)]
    }))
    using program = open(yield* Program.folder, filesOf(modules), edited)
    const found = finder(program, (name) => madeByRookery.includes(name))(modules).filter(isBreakOf(releases.at(-1)))
    assert.sameMembers(found, edits.map(([name, , , line]) => `${name} ${line}`))
  }), 300_000)
