/** Writes the files of exports, plain or gzipped. */
import * as Paths from "@rookery/config/Paths"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import { Effect } from "effect"
import { once } from "node:events"
import { createWriteStream } from "node:fs"
import { rename, rm, stat } from "node:fs/promises"
import type { Writable } from "node:stream"
import { finished } from "node:stream/promises"
import { createGzip } from "node:zlib"
import { AdminError } from "../AdminError.ts"

export interface Output {
  /** Waits while the receiver is behind. */
  readonly write: (text: string) => Effect.Effect<void, AdminError>
  readonly finish: Effect.Effect<void, AdminError>
}

export const trying = <A>(what: string, run: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => new AdminError({ message: `cannot write ${what}: ${Paths.failureOf(what, cause)}` })
  })

/**
 * Opens `path` with a temporary name. `finish` gives it its own name, so an interrupted export leaves no half file that
 * looks whole.
 */
export const openFile = (path: string, gzip: boolean) =>
  Effect.map(
    Effect.acquireRelease(
      Effect.sync(() => {
        // The files say who follows whom, also for people who hide it.
        const file = createWriteStream(`${path}.partial`, { mode: 0o600 })
        const input: Writable = gzip ? createGzip({ level: 4 }) : file
        if (input !== file) input.pipe(file)
        // An error destroys both, so that a waiting writer learns of it.
        file.on("error", (error) => input.destroy(error))
        input.on("error", () => {})
        return { file, input }
      }),
      ({ file, input }) =>
        Effect.promise(async () => {
          input.destroy()
          file.destroy()
          await rm(`${path}.partial`, { force: true })
        })
    ),
    ({ file, input }): Output => ({
      write: (text: string) =>
        trying(path, async () => {
          if (input.errored) throw input.errored
          if (!input.write(text)) await once(input, "drain")
        }),
      finish: trying(path, async () => {
        input.end()
        await finished(file)
        await rename(`${path}.partial`, path)
      })
    })
  )

/** Finds out before the work begins that its result can have this path. */
export const requireReplaceable = (path: string) =>
  trying(path, async () => {
    if ((await stat(path).catch(() => undefined))?.isDirectory() === true) throw new Error("it is a folder, not a file")
  })

export const standardOutput: Effect.Effect<Output> = Effect.sync(() => ({
  write: (text) =>
    trying("standard output", () =>
      new Promise((resolve, reject) => {
        const shown = process.stdout.isTTY ? text.split("\n").map(TerminalText.escaped).join("\n") : text
        process.stdout.write(shown, (error) => error ? reject(error) : resolve())
      })),
  finish: Effect.void
}))
