/** `rookery export [FILE] --app NAME` */
import { kinds } from "@rookery/store/imports/Staging"
import { Console, Effect, Option } from "effect"
import { Argument, Command, Flag } from "effect/cli"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import * as OtherDatacenters from "../../admin/datacenters/OtherDatacenters.ts"
import { count } from "../../admin/Figures.ts"
import { exportData } from "../../admin/imports/ExportData.ts"
import * as Formats from "../../admin/imports/Formats.ts"
import { plurals } from "../../admin/imports/ImportData.ts"
import { pathArgument, pathFlag } from "../../admin/PathArgument.ts"
import * as OutputFile from "../../admin/tables/OutputFile.ts"

const flags = {
  path: Argument.optional(pathArgument("file", "gzipped if its name ends with .gz; default: standard output")),
  app: Flag.String("app").pipe(Flag.withDescription("the app whose data it writes")),
  pictures: pathFlag("pictures").pipe(
    Flag.withDescription("the folder into which it copies the pictures"),
    Flag.optional
  ),
  format: Flag.Literals("format", Formats.names).pipe(
    Flag.withDescription("default: csv for a file whose name ends with .csv, otherwise jsonl"),
    Flag.optional
  )
}

const open = (path: string) =>
  Effect.andThen(OutputFile.requireReplaceable(path), OutputFile.openFile(path, /\.gz$/i.test(path)))

export const command = Command.make(
  "export",
  flags,
  Effect.fnUntraced(function*({ app, ...given }) {
    const path = Option.getOrUndefined(given.path)
    const format = Option.getOrElse(given.format, () => Formats.byName(path ?? ""))
    const output = yield* path === undefined ? OutputFile.standardOutput : open(path)
    // Logs and the report must not get into the data.
    const messages = path === undefined ? new console.Console(process.stderr) : yield* Console.Console
    const folder = Option.getOrUndefined(given.pictures)
    const pictures = folder === undefined ? undefined : { folder, objects: yield* AdminLayer.openMedia }
    const { leftOut, written } = yield* exportData({ app, format, output, pictures }, OtherDatacenters.forExport).pipe(
      AdminLayer.withStores,
      Effect.provideService(Console.Console, messages)
    )
    const report = [
      ...kinds.map((kind) => `${plurals[kind]}: ${count(written[kind])} exported`),
      ...Array.from(leftOut, ([what, number]) => `left out: ${what}: ${count(number)}`)
    ]
    messages.log(report.join("\n"))
  }, Effect.scoped)
).pipe(Command.withDescription('Export an app\'s data, as "rookery import" reads it'))
