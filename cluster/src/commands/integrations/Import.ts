/** `rookery import FILE --app NAME` */
import { load } from "@rookery/config/internal/Load"
import { hostOf } from "@rookery/front/internal/http/Addresses"
import { Console, Effect } from "effect"
import { Command, Flag } from "effect/cli"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as OtherDatacenters from "../../admin/datacenters/OtherDatacenters.ts"
import { count } from "../../admin/Figures.ts"
import * as ImportData from "../../admin/imports/ImportData.ts"
import { pathArgument } from "../../admin/PathArgument.ts"
import * as TableFile from "../../admin/tables/TableFile.ts"
import * as Derive from "../../programs/Derive.ts"

const flags = {
  path: pathArgument("file", "people, follows and posts as JSON Lines, plain or gzipped"),
  app: Flag.String("app").pipe(Flag.withDescription("the app whose ids the file uses")),
  skipBadLines: Flag.Boolean("skip-bad-lines").pipe(
    Flag.withDefault(false),
    Flag.withDescription("list bad lines and leave them out, instead of refusing the file")
  )
}

const describe = (what: string, { lines, written }: ImportData.Tally): string =>
  `${what}: ${count(written)} imported` +
  (lines > written ? `, ${count(lines - written)} were here already or have been removed here` : "")

export const command = Command.make(
  "import",
  flags,
  Effect.fnUntraced(function*({ path, ...given }) {
    const configuration = yield* load
    const options = {
      ...given,
      file: yield* TableFile.attempt(path, () => TableFile.open(path)),
      postCharactersMax: configuration.postTextMax,
      host: hostOf(Derive.publicUrlOf(configuration)),
      threshold: Derive.entities(configuration).threshold
    }
    const { badLines, follows, people, posts } = yield* OtherDatacenters.forImport.pipe(
      Effect.flatMap(({ importAccounts, siteFor }) => ImportData.importData(options, importAccounts, siteFor)),
      Effect.scoped,
      AdminLayer.withIds
    )
    const bad = badLines > 0 ? [`bad lines: ${count(badLines)} left out`] : []
    yield* Console.log(
      [describe("people", people), describe("follows", follows), describe("posts", posts), ...bad].join("\n")
    )
  })
).pipe(
  Command.withDescription(
    "Import an app's people, follows and posts with their original times. Nobody is notified. If interrupted, run it again"
  )
)
