/** Imports and exports the data of the app "recipes" in a datacenter of this process. */
import { explainFailure } from "@rookery/cluster/admin/datacenters/OtherDatacenters"
import * as ImportReserved from "@rookery/cluster/admin/graph/ImportReserved"
import { exportData } from "@rookery/cluster/admin/imports/ExportData"
import { importData } from "@rookery/cluster/admin/imports/ImportData"
import * as TableFile from "@rookery/cluster/admin/tables/TableFile"
import * as SiteExport from "@rookery/datacenters/apps/SiteExport"
import * as SiteImport from "@rookery/datacenters/apps/SiteImport"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import type { Datacenter } from "../datacenters/inProcess/Deployment.ts"

export const person = (id: string, more = {}) => ({ type: "person", id, username: id, ...more })
export const follow = (follower: string, followee: string, more = {}) => ({
  type: "follow",
  follower,
  followee,
  ...more
})
export const like = (person: string, post: string, more = {}) => ({ type: "like", person, post, ...more })
export const repost = (reposter: string, post: string, created_at: string, more = {}) => ({
  type: "repost",
  reposter,
  post,
  created_at,
  ...more
})
export const post = (id: string, author: string, created_at: string, more = {}) => ({
  type: "post",
  id,
  author,
  text: id,
  created_at,
  ...more
})

export const linesOf = (lines: ReadonlyArray<object | string>) =>
  lines.map((line) => typeof line === "string" ? line : JSON.stringify(line)).join("\n")

export const importInto = Effect.fnUntraced(function*(at: Datacenter, content: string | Uint8Array, more = {}) {
  const path = join(yield* Program.folder, "data")
  yield* Effect.promise(() => writeFile(path, content))
  const options = {
    file: yield* Effect.promise(() => TableFile.open(path)),
    app: "recipes",
    skipBadLines: false,
    host: "localhost",
    threshold: FanoutMode.defaultThreshold,
    ...more
  }
  const { replication } = at.running()!
  const siteFor = (app, spreads, readPicture) =>
    replication.datacenters.site === undefined && spreads === null
      ? Effect.undefined
      : SiteImport.make(replication, app, spreads, explainFailure, readPicture)
  return yield* at.run(Effect.scoped(
    Effect.flatMap(ImportReserved.make(replication), (importAccounts) => importData(options, importAccounts, siteFor))
  ))
})

/** `cell` replaces the other cells, and `folder` gets the pictures. */
export const exportFrom = Effect.fnUntraced(function*(at: Datacenter, format: "jsonl" | "csv", cell?, folder?: string) {
  let text = ""
  const output = { write: (more: string) => Effect.sync(() => void (text += more)), finish: Effect.void }
  const cellsOf = (app) =>
    Effect.succeed(cell ? { sources: [cell] } : SiteExport.cells(at.running()!.replication, app, explainFailure))
  const pictures = folder && { folder, objects: yield* at.run(Effect.service(MediaStore)) }
  return { ...(yield* at.run(exportData({ app: "recipes", format, output, pictures }, cellsOf))), text }
})
