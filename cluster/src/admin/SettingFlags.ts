/** Flags that stand for a setting, such as `--port` for `PORT`. A flag wins over the environment. */
import { settings } from "@rookery/config/Settings"
import { Effect, Option } from "effect"
import { Flag } from "effect/cli"
import * as CellFolder from "../local/CellFolder.ts"

type Key = "dataDir" | "host" | "port"

export const make = (key: Key, description: string): Flag.Flag<Option.Option<string>> => {
  const { allowed, name, read } = settings[key]
  return Flag.String(name.toLowerCase().replaceAll("_", "-")).pipe(
    Flag.filter((text) => read(text.trim()) !== undefined, () => allowed),
    Flag.withMetavar(name),
    Flag.withDescription(description),
    Flag.optional
  )
}

/**
 * Runs `program` with the flags' values. They go into this process's environment, which its children inherit. The
 * settings are read anew, since those of a cell in the usual data folder may no longer apply.
 */
export const provide = <A, E, R>(
  flags: Partial<Record<Key, Option.Option<string>>>,
  program: Effect.Effect<A, E, R>
) =>
  Effect.suspend(() => {
    for (const [key, value] of Object.entries(flags)) {
      if (Option.isSome(value)) process.env[settings[key as Key].name] = value.value
    }
    return CellFolder.withEnvironment(process.env)(program)
  })
