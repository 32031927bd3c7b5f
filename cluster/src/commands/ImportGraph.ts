/** `rookery import-graph FILE` */
import { load } from "@rookery/config/Load"
import { Console, Effect, Option, Schema } from "effect"
import { Command, Flag } from "effect/cli"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as OtherDatacenters from "../admin/datacenters/OtherDatacenters.ts"
import * as DiskReserve from "../admin/DiskReserve.ts"
import * as ImportGraph from "../admin/graph/ImportGraph.ts"
import { pathArgument } from "../admin/PathArgument.ts"
import { encodingFlag } from "../admin/tables/EncodingFlag.ts"
import * as Derive from "../programs/Derive.ts"

const between = (minimum: number, maximum: number) =>
  Flag.withSchema(Schema.Int.check(Schema.isBetween({ minimum, maximum })))

const flags = {
  file: pathArgument("file", 'a table of followers and followees, plain or gzipped; or the folder of "graph export"'),
  columns: Flag.String("columns").pipe(
    Flag.optional,
    Flag.map(Option.getOrUndefined),
    Flag.withDescription("the columns of the follower and the followee, by name or position: from,to or 2,3")
  ),
  encoding: encodingFlag,
  prefix: Flag.String("prefix").pipe(
    Flag.withSchema(
      Schema.String.check(Schema.isPattern(/^\w{0,20}$/, { expected: "at most 20 letters, digits and _" }))
    ),
    Flag.optional,
    Flag.map(Option.getOrUndefined),
    Flag.withDescription("start of all usernames; by default u before numbers, and nothing before names")
  ),
  postsPerAccount: Flag.Int("posts-per-account").pipe(
    between(0, 100_000),
    Flag.withDefault(0),
    Flag.withDescription("posts written for every account of the file")
  ),
  postTextBytes: Flag.Int("post-text-bytes").pipe(
    between(1, 10_000),
    Flag.withDefault(140),
    Flag.withDescription("length of each post in bytes")
  ),
  skipBadLines: Flag.Boolean("skip-bad-lines").pipe(
    Flag.withDefault(false),
    Flag.withDescription("leave broken lines out instead of refusing the file")
  )
}

const number = (value: number): string => value.toLocaleString("en-US")

const describe = ({ accounts, edges, newEdges, posts, skippedLines }: ImportGraph.Imported, example: string): string =>
  [
    `${number(edges)} edges, of which ${number(newEdges)} were new`,
    `${number(accounts)} accounts, such as ${example}`,
    ...(posts > 0 ? [`${number(posts)} posts`] : []),
    ...(skippedLines > 0 ? [`${number(skippedLines)} broken lines left out`] : [])
  ].join("\n")

export const command = Command.make(
  "import-graph",
  flags,
  Effect.fnUntraced(function*(options) {
    const configuration = yield* load
    const { threshold } = Derive.entities(configuration)
    // The file comes first, so that a bad one does not even create a database.
    const source = yield* ImportGraph.check(options)
    yield* Effect.forEach(source.notes, (note) => Console.log(note))
    yield* OtherDatacenters.importAccounts.pipe(
      Effect.flatMap((importAccounts) => ImportGraph.importGraph({ ...options, threshold }, importAccounts, source)),
      Effect.scoped,
      DiskReserve.stopImport(configuration),
      Effect.tap((imported) => Console.log(describe(imported, source.usernames.values().next().value!))),
      AdminLayer.withIds
    )
  })
).pipe(
  Command.withDescription(
    "Import a follow graph. Accounts of people are never changed. If interrupted, run it again and it continues. Running servers show the result within seconds"
  )
)
