/**
 * Exports an app's data as the import reads it. The file depends only on what an import
 * keeps, so exporting what was imported gives it again.
 */
import * as PostText from "@rookery/domain/formatting/PostText"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import { atOneMoment } from "@rookery/store/graph/FollowSnapshot"
import * as ExportRows from "@rookery/store/imports/ExportRows"
import * as ExportStaging from "@rookery/store/imports/ExportStaging"
import { standInId } from "@rookery/store/imports/ImportPosts"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import { groupKinds, type Kind, kinds } from "@rookery/store/imports/Staging"
import { type MediaStore, readPart } from "@rookery/store/media/MediaStore"
import * as FeatureLevelStore from "@rookery/store/releases/FeatureLevelStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Stream } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { AdminError } from "../AdminError.ts"
import * as ProgressBar from "../ProgressBar.ts"
import type { Output } from "../tables/OutputFile.ts"
import * as ExportPictures from "./ExportPictures.ts"
import * as Fields from "./Fields.ts"
import * as Formats from "./Formats.ts"
import { findApp, plurals } from "./ImportData.ts"
import { requireServersStore } from "./PictureImport.ts"
import { hasContent } from "./Records.ts"

export interface Options {
  /** Its name or id. */
  readonly app: string
  readonly format: Formats.Name
  readonly output: Output
  /** Without it, pictures are left out. */
  readonly pictures?: { readonly folder: string; readonly objects: Pick<MediaStore["Service"], "get"> } | undefined
}

type Source = ExportRows.Source<AdminError | SqlError.SqlError>

/** The other cells of the site. */
export interface Cells {
  readonly sources: ReadonlyArray<Source>
  /** Returns how to read an object of another cell. Undefined for an object of this cell. */
  readonly readElsewhere: (key: string) => Effect.Effect<Uint8Array | undefined, AdminError> | undefined
}

/** Counts things of the app that the file lacks. */
type LeaveOut = (what: string, count: number) => void

type Counts = Record<Kind, number>

const noCounts = (): Counts => Object.fromEntries(kinds.map((kind) => [kind, 0])) as Counts

const BATCH = 1_000

/** Returns the reason for which an import could not take a post, or would show it to other people. */
const obstacleOf = (post: ExportRows.Data["post"], parts: Parts.Parts): string | undefined => {
  if (parts.group !== undefined && post.group === undefined) return "posts in groups that are not in the file"
  if (Audience.isMessage(Audience.of(post))) return "direct messages"
  if (post.isLost) return "posts whose text the archive could not give"
  return hasContent(post.text, parts.custom, post.pictures) ? undefined : "posts that have only attachments"
}

/** Leaves out the parts that have no effect on the stored post, and that an import would refuse. */
const effectiveParts = ({ parts: blob, text, visibility }: ExportRows.Data["post"]): Parts.Parts => {
  const { feeds, format, ...parts } = Parts.read(blob)
  return {
    ...parts,
    ...feeds !== undefined && visibility === "public" && { feeds },
    ...format !== undefined && PostText.problemOf({ text, format }) === undefined && { format }
  }
}

/** Takes the pictures out of a row, for an export without a folder. */
const withoutPictures = (kind: Kind, row: ExportRows.Row, leaveOut: LeaveOut): ExportRows.Row => {
  if (kind !== "person" && kind !== "post") return row
  const data = row.data as Partial<ExportRows.Data["person"] & ExportRows.Data["post"]>
  const all = [data.avatar ?? [], data.header ?? [], data.pictures ?? []].flat()
  leaveOut("pictures, since --pictures names no folder for them", all.length)
  return { ...row, data: { ...data, avatar: null, header: null, pictures: [] } }
}

/** Undefined for a row that is left out. */
const collect = (kind: Kind, row: ExportRows.Row, leaveOut: LeaveOut): ExportStaging.Collected | undefined => {
  const collected = (id: string | null, replyTo: string | null = null, parts: Parts.Parts = {}) => {
    const values = [...Fields.of(kind)].map(([name, { of }]) => [name, of?.(row.data as never, parts)])
    return { ...row, id, replyTo, data: JSON.stringify(Object.fromEntries(values)) }
  }
  if (kind === "person") {
    const { externalId, isSuspended } = row.data as ExportRows.Data["person"]
    leaveOut("suspended people, with all that is theirs", Number(isSuspended))
    return isSuspended ? undefined : collected(externalId)
  }
  if (kind === "group") {
    const { externalId, isSuspended, pictures } = row.data as ExportRows.Data["group"]
    leaveOut("suspended groups", Number(isSuspended))
    leaveOut("pictures of groups", pictures)
    return isSuspended ? undefined : collected(externalId)
  }
  if (kind !== "post") return collected(null)
  const post = row.data as ExportRows.Data["post"]
  // The kind `repost` has it.
  if (post.isRepost) return undefined
  const parts = effectiveParts(post)
  const obstacle = obstacleOf(post, parts)
  leaveOut("attached videos, sounds and files", post.otherAttachments)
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
  cellsOf: (app: ImportingApp) => Effect.Effect<Cells, E, R>
) =>
  Effect.scoped(ProgressBar.withSteps(Effect.fnUntraced(function*(onStep) {
    const [sql, app] = [yield* SqlClient.SqlClient, yield* findApp(options.app, "export")]
    const cells = app.spreads === null ? undefined : yield* cellsOf(app)
    const hasGroups = yield* (yield* FeatureLevelStore.make).allEverywhere("importedGroups")
    if (cells !== undefined && !hasGroups && (yield* ExportRows.make(sql, app)("group", null)).length > 0) {
      return yield* new AdminError({ message: "groups can be exported once the upgrade of all cells is finished" })
    }
    const staging = yield* ExportStaging.make(BATCH)
    const leftOut = new Map<string, number>()
    const leaveOut: LeaveOut = (what, count) => {
      if (count > 0) leftOut.set(what, (leftOut.get(what) ?? 0) + count)
    }
    const { pictures } = options
    if (pictures !== undefined) yield* requireServersStore(pictures.objects)
    const destination = pictures && {
      folder: pictures.folder,
      read: (key: string): Effect.Effect<Uint8Array | undefined, AdminError | StoreError> =>
        cells?.readElsewhere(key) ?? Effect.map(readPart(pictures.objects, key), (part) => part?.bytes)
    }
    const withFiles = (line: Record<string, unknown>) =>
      destination === undefined
        ? Effect.succeed(line)
        : ExportPictures.copyAll(destination, line, () => leaveOut("pictures whose files are gone", 1))
    const [collected, written] = [noCounts(), noCounts()]

    const readAll = Effect.fnUntraced(function*(kind: Kind, accounts: number) {
      let [seen, last] = [0, 0n]
      onStep(plurals[kind], 0)
      const others = hasGroups || !groupKinds.has(kind) ? cells?.sources ?? [] : []
      for (const source of [ExportRows.make(sql, app) as Source, ...others]) {
        for (let rows = yield* source(kind, null); rows.length > 0; rows = yield* source(kind, rows.at(-1)!)) {
          const kept = rows.flatMap((row) =>
            collect(kind, pictures ? row : withoutPictures(kind, row, leaveOut), leaveOut) ?? []
          )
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

    /** A post without its lost pictures may be empty. It must go before a reply, a like or a repost names it. */
    const copyPictures = Effect.fnUntraced(function*(row: ExportStaging.Pictured) {
      const { custom, pictures: files, text = "" } = yield* withFiles(lineOf("post", row))
      if (files !== undefined || hasContent(text as string, JSON.stringify(custom))) {
        return yield* staging.replacePost(row, JSON.stringify({ ...JSON.parse(row.data), pictures: files }))
      }
      leaveOut("posts that have only attachments", 1)
      collected.post--
      return yield* staging.removePost(row)
    })

    const { head, textOf } = Formats.formats[options.format]
    const total = (counts: Counts): number => kinds.reduce((sum, kind) => sum + counts[kind], 0)
    yield* staging.analyze
    let copied = 0
    yield* Stream.runForEach(staging.picturedPosts, (rows) => {
      onStep("pictures", copied / collected.post)
      copied += rows.length
      return Effect.forEach(rows, copyPictures, { discard: true })
    })
    yield* options.output.write(head)
    for (const kind of kinds) {
      yield* Stream.runForEach(staging.lines(kind), (rows) => {
        written[kind] += rows.length
        leaveOut("links of replies to posts that are not in the file", rows.filter((row) => row.isOrphan).length)
        onStep("writing", total(written) / total(collected))
        return Effect.flatMap(
          Effect.forEach(rows, (row) => (kind === "person" ? withFiles : Effect.succeed)(lineOf(kind, row))),
          (lines) => options.output.write(lines.map(textOf).join(""))
        )
      })
      leaveOut(`${plurals[kind]} that refer to something that is not in the file`, collected[kind] - written[kind])
    }
    yield* options.output.finish
    return { written, leftOut }
  })))
