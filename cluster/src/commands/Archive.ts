/** `rookery archive …`: shows how much space compressed months save, and compresses more of them. */
import { load } from "@rookery/config/Load"
import { step } from "@rookery/store/archive/Archive"
import { type PartStatus, status } from "@rookery/store/archive/Status"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import { count } from "../admin/Figures.ts"
import * as ProgressBar from "../admin/ProgressBar.ts"
import { archiveCutoff } from "../jobs/Archive.ts"

/**
 * Consecutive attempts, one second apart, that may find another process at work or rows locked. Then the command gives
 * up and leaves the work to the runners.
 */
const WAITS_MAX = 60

const megabytes = (bytes: number): string => `${(bytes / 1_000_000).toFixed(1)} MB`.padStart(12)
const saved = ({ bytesAfter, bytesBefore }: Pick<PartStatus, "bytesBefore" | "bytesAfter">): string =>
  bytesBefore === 0
    ? ""
    : `${(100 * (1 - bytesAfter / bytesBefore)).toFixed(0)} % saved, ${(bytesBefore / bytesAfter).toFixed(2)} : 1`

/** Partitions are named by month. The first one has everything older. */
const monthOf = (name: string): string => {
  const [, year, month] = /^posts_([0-9]{4})([0-9]{2})$/.exec(name) ?? []
  return (year === undefined ? "earlier" : `${year}-${month}`).padEnd(8)
}

const describe = (part: PartStatus): string =>
  part.live
    ? `${monthOf(part.name)} ${count(part.posts).padStart(14)} posts ${megabytes(part.bytesBefore)} before ${
      megabytes(part.bytesAfter)
    } now  ${saved(part)}`
    : `${monthOf(part.name)} ${count(part.posts).padStart(14)} posts copied so far`

const show = Effect.gen(function*() {
  const { archiveAfterDays } = yield* load
  const { parts, waiting } = yield* status(yield* archiveCutoff(archiveAfterDays))
  const live = parts.filter((part) => part.live)
  const before = live.reduce((sum, part) => sum + part.bytesBefore, 0)
  const after = live.reduce((sum, part) => sum + part.bytesAfter, 0)
  yield* Console.log([
    ...(parts.length === 0 ? ["no month is compressed yet"] : parts.map(describe)),
    ...(live.length > 1 ?
      [`${"all".padEnd(8)} ${count(live.reduce((sum, part) => sum + part.posts, 0)).padStart(14)} posts ${
        megabytes(before)
      } before ${megabytes(after)} now  ${saved({ bytesBefore: before, bytesAfter: after })}`] :
      []),
    archiveAfterDays === 0
      ? "ARCHIVE_AFTER_DAYS is 0: nothing more is compressed"
      : `${
        waiting.length === 0 ? "no month" : waiting.map((name) => monthOf(name).trim()).join(", ")
      } older than ${archiveAfterDays} days ${waiting.length > 1 ? "wait" : "waits"}`
  ].join("\n"))
})

/** Shows one bar at a time, for the month that the last step worked on. */
const bars = () => {
  let bar: { readonly name: string; readonly progress: ProgressBar.Progress } | undefined
  const end = () => {
    bar?.progress.end()
    bar = undefined
  }
  const at = (part: { readonly name: string; readonly posts: number; readonly total: number } | undefined) => {
    if (part === undefined) return
    if (bar?.name !== part.name) {
      end()
      bar = { name: part.name, progress: ProgressBar.start(monthOf(part.name).trim(), part.total, 0) }
    }
    bar.progress.at(part.posts)
  }
  return { at, end }
}

const runAll = Effect.gen(function*() {
  const { archiveAfterDays } = yield* load
  if (archiveAfterDays === 0) {
    return yield* new AdminError({
      message: "ARCHIVE_AFTER_DAYS is 0, so no post is ever archived; set a number of days"
    })
  }
  const before = yield* archiveCutoff(archiveAfterDays)
  const bar = bars()
  let waits = 0
  while (waits < WAITS_MAX) {
    const { did, part } = yield* step(before)
    if (did === "idle") break
    bar.at(part)
    waits = did === "busy" || did === "held up" ? waits + 1 : 0
    if (waits > 0) yield* Effect.sleep("1 second")
  }
  bar.end()
  if (waits > 0) {
    yield* Console.log(
      "another process is archiving, or these posts are being written all the time; the runners will continue"
    )
  }
  yield* show
})

const statusCommand = Command.make("status", {}, () => AdminLayer.withStores(show)).pipe(
  Command.withDescription("Show which months are compressed and how much space that saves")
)

const run = Command.make("run", {}, () => AdminLayer.withStores(runAll)).pipe(
  Command.withDescription(
    "Compress the months older than ARCHIVE_AFTER_DAYS now; the server may keep running, and an interrupted run can be started again"
  )
)

export const command = Command.make("archive").pipe(
  Command.withDescription("Show and compress the archive of old posts"),
  Command.withSubcommands([statusCommand, run])
)
