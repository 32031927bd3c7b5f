/**
 * Exports an app's data as the import reads it. The file depends only on what an import
 * keeps, so exporting what was imported gives it again.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import { atOneMoment } from "@rookery/store/graph/FollowSnapshot"
import * as ExportRows from "@rookery/store/imports/ExportRows"
import * as ExportStaging from "@rookery/store/imports/ExportStaging"
import { standInId } from "@rookery/store/imports/ImportPosts"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import { type Kind, kinds } from "@rookery/store/imports/Staging"
import { Effect, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import type { AdminError } from "../AdminError.ts"
import * as ProgressBar from "../ProgressBar.ts"
import type { Output } from "../tables/OutputFile.ts"
import * as Fields from "./Fields.ts"
import * as Formats from "./Formats.ts"
import { findApp, plurals } from "./ImportData.ts"
import { hasContent } from "./Records.ts"

export interface Options {
  /** Its name or id. */
  readonly app: string
  readonly format: Formats.Name
  readonly output: Output
}

type Source = ExportRows.Source<AdminError | SqlError.SqlError>

/** Counts things of the app that the file lacks. */
type LeaveOut = (what: string, count: number) => void

type Counts = Record<Kind, number>

const noCounts = (): Counts => Object.fromEntries(kinds.map((kind) => [kind, 0])) as Counts

const BATCH = 1_000

/** Returns the reason for which an import could not take a post, or would show it to other people. */
const obstacleOf = (post: ExportRows.Data["post"], parts: Parts.Parts): string | undefined => {
  if (post.isRepost) return "reposts"
  if (parts.group !== undefined) return "posts in groups"
  if (Audience.isMessage(Audience.of(post))) return "direct messages"
  if (post.isLost) return "posts whose text the archive could not give"
  return hasContent(post.text, parts.custom) ? undefined : "posts that have only attachments"
}

/** Undefined for a row that is left out. */
const collect = (kind: Kind, row: ExportRows.Row, leaveOut: LeaveOut): ExportStaging.Collected | undefined => {
  const collected = (id: string | null, replyTo: string | null = null, parts: Parts.Parts = {}) => {
    const values = [...Fields.of(kind)].map(([name, { of }]) => [name, of?.(row.data as never, parts)])
    return { ...row, id, replyTo, data: JSON.stringify(Object.fromEntries(values)) }
  }
  if (kind === "person") {
    const { externalId, isSuspended, pictures } = row.data as ExportRows.Data["person"]
    leaveOut("suspended people, with all that is theirs", Number(isSuspended))
    leaveOut("pictures of profiles", pictures)
    return isSuspended ? undefined : collected(externalId)
  }
  if (kind !== "post") return collected(null)
  const post = row.data as ExportRows.Data["post"]
  const parts = Parts.read(post.parts)
  const obstacle = obstacleOf(post, parts)
  leaveOut("attachments", post.attachments)
  if (obstacle !== undefined) {
    leaveOut(obstacle, 1)
    return undefined
  }
  leaveOut("marks of replies as hidden", parts.hiddenReplies?.length ?? 0)
  leaveOut("polls", Number(post.hasPoll))
  leaveOut("links of quotes to their posts", Number(parts.quote !== undefined))
  return collected((post.isOfApp ? parts.externalId : undefined) ?? standInId(row.key), post.replyTo, parts)
}

const lineOf = (kind: Kind, row: ExportStaging.Exported): Record<string, unknown> => {
  const data = JSON.parse(row.data) as Record<string, unknown>
  const columns = { ...row, at: row.at === null ? null : new Date(row.at).toISOString() }
  const line: Record<string, unknown> = { type: kind }
  for (const [name, { column }] of Fields.of(kind)) {
    const value = data[name] ?? (column && columns[column])
    if (!Fields.isAbsent(value)) line[name] = value
  }
  return line
}

/** `cellsOf` returns the other cells. It is asked only for an app that has spread its accounts. */
export const exportData = <E, R>(
  options: Options,
  cellsOf: (app: ImportingApp) => Effect.Effect<ReadonlyArray<Source>, E, R>
) =>
  Effect.scoped(ProgressBar.withSteps(Effect.fnUntraced(function*(onStep) {
    const [sql, app] = [yield* SqlClient.SqlClient, yield* findApp(options.app, "export")]
    const cells = app.spreads === null ? [] : yield* cellsOf(app)
    const staging = yield* ExportStaging.make(BATCH)
    const leftOut = new Map<string, number>()
    const leaveOut: LeaveOut = (what, count) => {
      if (count > 0) leftOut.set(what, (leftOut.get(what) ?? 0) + count)
    }
    const [collected, written] = [noCounts(), noCounts()]

    const readAll = Effect.fnUntraced(function*(kind: Kind, accounts: number) {
      let [seen, last] = [0, 0n]
      onStep(plurals[kind], 0)
      for (const source of [ExportRows.make(sql, app) as Source, ...cells]) {
        for (let rows = yield* source(kind, null); rows.length > 0; rows = yield* source(kind, rows.at(-1)!)) {
          const kept = rows.flatMap((row) => collect(kind, row, leaveOut) ?? [])
          yield* staging.add(kind, kept)
          collected[kind] += kept.length
          for (const { account } of rows) {
            if (account !== last) seen++
            last = account
          }
          onStep(plurals[kind], seen / (accounts + 1))
        }
      }
    })
    yield* atOneMoment(
      sql,
      Effect.flatMap(ExportRows.countAccounts(sql, app), (all) => Effect.forEach(kinds, (kind) => readAll(kind, all)))
    )

    const { head, textOf } = Formats.formats[options.format]
    const total = (counts: Counts): number => kinds.reduce((sum, kind) => sum + counts[kind], 0)
    yield* staging.analyze
    yield* options.output.write(head)
    for (const kind of kinds) {
      yield* Stream.runForEach(staging.lines(kind), (rows) => {
        written[kind] += rows.length
        leaveOut("links of replies to posts that are not in the file", rows.filter((row) => row.isOrphan).length)
        onStep("writing", total(written) / total(collected))
        return options.output.write(rows.map((row) => textOf(lineOf(kind, row))).join(""))
      })
      leaveOut(`${plurals[kind]} that refer to something that is not in the file`, collected[kind] - written[kind])
    }
    yield* options.output.finish
    return { written, leftOut }
  })))
