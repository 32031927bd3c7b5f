/** A shell into which tests type the commands of the manual. It keeps its variables and its folder between them. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import * as Program from "../cluster/Program.ts"
import { commandsOf } from "./Manual.ts"

/** Lets npm use its cache, and keeps npx from installing a package that is missing. */
const npm = {
  npm_config_prefer_offline: "true",
  npm_config_audit: "false",
  npm_config_fund: "false",
  npm_config_yes: "false"
}

/** Enough for an installation on a busy machine. */
const COMMAND_MS = 600_000

export const open = Effect.fnUntraced(function*(env: Program.Environment = {}, place: Program.Place = {}) {
  const shell = yield* Program.startCommand("bash", ["-o", "pipefail"], { ...npm, ...env }, place)
  let typed = 0

  const run = Effect.fnUntraced(function*(command: string) {
    const mark = `@${++typed}@`
    shell.tell(`echo ${mark}; { ${command}\n} < /dev/null 2>&1; echo ${mark} $?`)
    const [, output, code] = yield* shell.says(new RegExp(`${mark}\\n([^]*)${mark} (\\d+)\\n`), COMMAND_MS)
    assert.strictEqual(code, "0", `${command}\n${output}`)
    return output!
  })

  return {
    /** Runs one command, which may have several lines. It must succeed. Returns its output. */
    run,
    /** Runs each command of a block. Returns their outputs. */
    type: (block: string) => Effect.forEach(commandsOf(block), run),
    /** The last command of the block keeps running. It takes the place of the shell, so that it gets the signals. */
    start: Effect.fnUntraced(function*(block: string) {
      const commands = commandsOf(block)
      yield* Effect.forEach(commands.slice(0, -1), run)
      shell.tell(`exec env ${commands.at(-1)}`)
      // npm cannot pass on the SIGKILL that would end it otherwise.
      const stop = Effect.andThen(Effect.sync(() => shell.kill("SIGTERM")), shell.ended)
      yield* Effect.addFinalizer(() => Effect.timeoutOption(Effect.interruptible(stop), 60_000))
      return shell
    })
  }
})

export type Terminal = Effect.Success<ReturnType<typeof open>>

/** Starts a block in a terminal of its own. */
export const start = (block: string, env: Program.Environment = {}, place: Program.Place = {}) =>
  Effect.flatMap(open(env, place), (terminal) => terminal.start(block))
