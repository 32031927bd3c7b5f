/** `rookery graph …`: influence and communities of all accounts, and the follow graph for other programs. */
import { load } from "@rookery/config/Load"
import {
  type GraphRunStatus,
  GraphRunStore,
  type OpenGraphRun,
  type PublishedGraphRun
} from "@rookery/store/graph/GraphRunStore"
import { Console, Effect, Option } from "effect"
import { Command, Flag } from "effect/cli"
import { resolve } from "node:path"
import * as adminLayer from "../admin/AdminLayer.ts"
import * as exportGraph from "../admin/graph/ExportGraph.ts"
import * as graphJob from "../admin/graph/GraphJob.ts"
import { importScores } from "../admin/graph/ImportScores.ts"
import { pathArgument } from "../admin/PathArgument.ts"
import { withReplicas } from "../admin/ReadReplicas.ts"
import { encodingFlag } from "../admin/tables/EncodingFlag.ts"
import * as derive from "../programs/Derive.ts"

const count = (value: number): string => value.toLocaleString("en-US")
const time = (date: Date): string => `${date.toISOString().slice(0, 16).replace("T", " ")} UTC`

const describeOpen = ({ attempts, givenUp, phase, problem, share, silentSeconds, startedAt }: OpenGraphRun): string => {
  if (startedAt === undefined) return "a run is waiting for a runner"
  if (problem !== undefined) {
    return `attempt ${attempts} failed: ${problem}\n${
      givenUp ? 'start it again with "rookery graph run"' : "a runner will try again"
    }`
  }
  const heard = `last heard of ${silentSeconds.toFixed(0)} s ago`
  if (givenUp) return `attempt ${attempts} stopped, ${heard}: start it again with "rookery graph run"`
  return `running since ${time(startedAt)}${attempts > 1 ? `, attempt ${attempts}` : ""}: ${graphJob.phases[phase]}, ${
    Math.floor(share * 100)
  } %, ${heard}`
}

const describePublished = ({ imported, publishedAt, result }: PublishedGraphRun): string => {
  const found = `${count(result.accounts)} accounts in ${count(result.communities)} communities`
  if (imported) return `last result: imported ${time(publishedAt)}, ${found}`
  return `last result: ${time(publishedAt)}, ${found}, modularity ${result.modularity.toFixed(3)}, ${
    count(result.edges)
  } follows, ` +
    `${result.seconds.toFixed(1)} s, ${count(Math.ceil(result.memoryBytes / 1_000_000))} MB`
}

const describe = ({ open, published }: GraphRunStatus, runAt: string): string =>
  [
    ...(open === undefined ? [] : [describeOpen(open)]),
    published === undefined ? "no result yet" : describePublished(published),
    runAt === "off"
      ? "GRAPH_RUN_AT is off: nothing is computed by itself"
      : `computed every day at ${runAt} UTC (GRAPH_RUN_AT)`
  ].join("\n")

const show = Effect.gen(function*() {
  const store = yield* GraphRunStore
  yield* Console.log(describe(yield* store.status, (yield* load).graphRunAt))
})

const status = Command.make("status", {}, () => adminLayer.withStores(show)).pipe(
  Command.withDescription("Show the progress of the computation, and its last result")
)

const run = Command.make("run", {}, () =>
  load.pipe(
    Effect.flatMap((configuration) => graphJob.run(derive.graphJob(configuration))),
    Effect.andThen(show),
    withReplicas,
    adminLayer.withStores
  )).pipe(
    Command.withDescription(
      "Compute influence and communities of all accounts now. A runner does the work. Without one, this command does it"
    )
  )

const exportFlags = {
  folder: pathArgument("folder", "gets nodes.csv and edges.csv; files of an earlier export are replaced"),
  format: Flag.Literals("format", ["spark", "neo4j"]).pipe(
    Flag.withDefault("spark"),
    Flag.withDescription("names of the columns: for Spark's GraphFrames, or for neo4j-admin database import")
  ),
  gzip: Flag.Boolean("gzip").pipe(
    Flag.withDefault(false),
    Flag.withDescription("compress the files; both programs read that too")
  )
}

const usage = (
  format: exportGraph.Options["format"],
  { edges, nodes }: { readonly nodes: string; readonly edges: string }
): string =>
  format === "neo4j"
    ? `neo4j-admin database import full --nodes=Account=${nodes} --relationships=FOLLOWS=${edges} --skip-bad-relationships=true`
    : `GraphFrame(spark.read.csv("${nodes}", header=True), spark.read.csv("${edges}", header=True))`

const exportCommand = Command.make(
  "export",
  exportFlags,
  (options) =>
    exportGraph.exportGraph({ ...options, folder: resolve(options.folder) }).pipe(
      Effect.tap((paths) => Console.log(`read the files with:\n${usage(options.format, paths)}`)),
      withReplicas,
      adminLayer.withStores
    )
).pipe(
  Command.withDescription(
    "Write accounts and follows as CSV, to compute on them elsewhere. Suspended accounts are left out"
  )
)

const scores = {
  file: pathArgument(
    "file",
    'a table, plain or gzipped, with the columns id, influence and community; ids as in "graph export"'
  ),
  decimal: Flag.Literals("decimal", ["point", "comma"]).pipe(
    Flag.optional,
    Flag.withDescription("the decimal mark; needed only if all numbers are ambiguous, such as 1,250")
  ),
  encoding: encodingFlag
}

const importCommand = Command.make(
  "import-scores",
  scores,
  ({ decimal, encoding, file }) =>
    adminLayer.withStores(Effect.gen(function*() {
      const { accounts, communities, unknown } = yield* importScores(file, Option.getOrUndefined(decimal), encoding)
      const { graphRunAt } = yield* load
      yield* Console.log([
        `${count(accounts)} accounts in ${count(communities)} communities`,
        ...(unknown > 0 ? [`${count(unknown)} accounts do not exist here and were left out`] : []),
        ...(graphRunAt === "off"
          ? []
          : [`runners replace these scores at ${graphRunAt} UTC; set GRAPH_RUN_AT=off to keep them`])
      ].join("\n"))
    }))
).pipe(
  Command.withDescription(
    "Use influence and communities that another program computed. A file with an error changes nothing"
  )
)

export const command = Command.make("graph").pipe(
  Command.withDescription("Compute influence and communities of accounts from their follows, here or elsewhere"),
  Command.withSubcommands([status, run, exportCommand, importCommand])
)
