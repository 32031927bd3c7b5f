/** Writes accounts and follows as CSV for other programs. */
import * as Paths from "@rookery/config/internal/Paths"
import { lineOf } from "@rookery/domain/internal/tables/CsvWriter"
import { exportFollows } from "@rookery/store/internal/graph/FollowExport"
import { makeFolder } from "@rookery/store/internal/media/MakeFolder"
import { longRead } from "@rookery/store/internal/replicas/Routing"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { once } from "node:events"
import { createWriteStream } from "node:fs"
import { rename, rm, stat } from "node:fs/promises"
import { join } from "node:path"
import type { Writable } from "node:stream"
import { finished } from "node:stream/promises"
import { createGzip } from "node:zlib"
import { AdminError } from "../AdminError.ts"
import * as progressBar from "../ProgressBar.ts"

/** First lines of the two files, as each program expects them. */
export const heads = {
  spark: { nodes: "id,username", edges: "src,dst" },
  neo4j: { nodes: "id:ID,username", edges: ":START_ID,:END_ID" }
} as const

export interface Options {
  readonly folder: string
  readonly format: keyof typeof heads
  readonly gzip: boolean
}

const trying = <A>(what: string, run: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => new AdminError({ message: `cannot write ${what}: ${Paths.failureOf(what, cause)}` })
  })

/**
 * Opens `path` with a temporary name. `finish` gives it its own name, so an interrupted export leaves no half file that
 * looks whole.
 */
const openFile = (path: string, gzip: boolean) =>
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
    ({ file, input }) => ({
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

/** Finds out before either file is replaced that both can be. */
const requireReplaceable = (path: string) =>
  trying(path, async () => {
    if ((await stat(path).catch(() => undefined))?.isDirectory() === true) throw new Error("it is a folder, not a file")
  })

/** Usernames are text, so they go through the writer. Follows are only digits, and stay as Postgres wrote them. */
const accountLines = (lines: string): string =>
  lines.replaceAll(/^(\d+),(.*)\n/gm, (_, id: string, username: string) => lineOf([id, username]))

const writeFiles = ({ folder, format, gzip }: Options) =>
  Effect.scoped(Effect.gen(function*() {
    yield* trying(folder, () => makeFolder(folder))
    const paths = {
      nodes: join(folder, `nodes.csv${gzip ? ".gz" : ""}`),
      edges: join(folder, `edges.csv${gzip ? ".gz" : ""}`)
    }
    yield* Effect.forEach([paths.nodes, paths.edges], requireReplaceable)
    const nodes = yield* openFile(paths.nodes, gzip)
    const edges = yield* openFile(paths.edges, gzip)
    yield* nodes.write(lineOf(heads[format].nodes.split(",")))
    yield* edges.write(lineOf(heads[format].edges.split(",")))
    const accounts = progressBar.start("accounts", 1, 0)
    let follows: progressBar.Progress | undefined
    yield* exportFollows(
      (lines, share) => Effect.tap(nodes.write(accountLines(lines)), () => Effect.sync(() => accounts.at(share))),
      (lines, share) => {
        if (follows === undefined) accounts.end()
        follows ??= progressBar.start("follows", 1, 0)
        follows.at(share)
        return edges.write(lines)
      }
    )
    follows?.end()
    yield* nodes.finish
    yield* edges.finish
    return paths
  }))

/** Returns the paths of both files. */
export const exportGraph = (options: Options) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => longRead(sql, writeFiles(options)))
