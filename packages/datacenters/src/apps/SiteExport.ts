/** Reads the other cells' shares of an export. The command runs in the app's cell. */
import * as Media from "@rookery/domain/media/Media"
import type * as ExportRows from "@rookery/store/imports/ExportRows"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { askWithLongTimeout } from "../links/DatacenterCalls.ts"
import { answerBytesMax } from "../links/LinkBounds.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import type * as Topology from "../Topology.ts"
import * as AppCells from "./AppCells.ts"
import * as PictureParts from "./PictureParts.ts"

const sources = <E>(
  topology: Topology.Linked,
  app: ImportingApp,
  explain: (error: unknown) => E
): ReadonlyArray<ExportRows.Source<E>> =>
  AppCells.othersOf(topology, app).map((cell) => (kind, after) =>
    Effect.mapBoth(askWithLongTimeout(topology, cell, AppRequests.exportRows, { app: app.id, kind, after }), {
      onFailure: explain,
      onSuccess: ({ rows }) => rows
    })
  )

/** `explain` makes the command's error. */
export const cells = <E>(topology: Topology.Linked, app: ImportingApp, explain: (error: unknown) => E) => ({
  sources: sources(topology, app, explain),
  readElsewhere: (key: string): Effect.Effect<Uint8Array | undefined, E> | undefined => {
    const cell = Datacenters.ownerOf(topology.datacenters, Media.idOf(key))
    return cell === undefined || cell === topology.datacenters.own
      ? undefined
      : Effect.mapError(PictureParts.fetch(topology, cell, AppRequests.exportedFile, key), explain)
  }
})

/** The overhead of a row in a response, apart from its key and its data. */
const frameBytes = 100

/** Returns the first rows of a page that fit into an answer, and at least one. */
export const fitting = (rows: ReadonlyArray<ExportRows.Row>): ReadonlyArray<ExportRows.Row> => {
  let bytes = frameBytes
  const end = rows.findIndex(({ data, key }) =>
    (bytes += frameBytes + Buffer.byteLength(JSON.stringify([key, data]))) > answerBytesMax
  )
  return end === -1 ? rows : rows.slice(0, Math.max(1, end))
}
