/** Writes accounts and follows as CSV for other programs. */
import { lineOf } from "@rookery/domain/tables/CsvWriter"
import { exportFollows } from "@rookery/store/graph/FollowExport"
import { makeFolder } from "@rookery/store/media/MakeFolder"
import { longRead } from "@rookery/store/replicas/Routing"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import * as progressBar from "../ProgressBar.ts"
import { openFile, requireReplaceable, trying } from "../tables/OutputFile.ts"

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
