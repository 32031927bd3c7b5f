/** Compares the types of releases' modules with today's. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { realpathSync } from "node:fs"
import { checkoutOf, hasCommit } from "../../cluster/PreviousVersion.ts"
import * as Program from "../../cluster/Program.ts"
import { isAtLeast, releases } from "../Releases.ts"
import { filesOf, finder } from "./Breaks.ts"
import { modulesIn, open } from "./Compiler.ts"
import { exceptions, madeByRookery } from "./Exceptions.ts"

export const modulesOf = Effect.fnUntraced(function*({ commit }, skip) {
  skip(!(yield* hasCommit(commit)), `NOT tested: git does not have commit ${commit}. Use a full clone`)
  return modulesIn(realpathSync(yield* checkoutOf(commit)))
})

export const isBreakOf = ({ version }) => (line) =>
  !exceptions.some(({ lines, upTo = version }) => isAtLeast(upTo, version) && lines.test(line))

/** Returns the breaks of `oldest` and all later releases, and the entries of `Exceptions.ts` that none of them needs. */
export const compareFrom = Effect.fnUntraced(function*(oldest, skip) {
  const promising = releases.filter(({ version }) => isAtLeast(version, oldest))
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
  return { breaks, unused: [...stale, ...unused] }
})
