/**
 * Carries the pictures of an import or export between cells, which do not share their media stores. A picture exceeds
 * the size of an answer, so its receiver asks for one part after another.
 */
import { Effect } from "effect"
import { askWithLongTimeout } from "../links/DatacenterCalls.ts"
import type * as AppRequests from "../messages/requests/AppRequests.ts"
import type * as Topology from "../Topology.ts"

/** In Base64, it stays below the size limit of an answer. */
export const partBytes = 256 * 1_024

/** Returns undefined if the cell has no such file. */
export const fetch = Effect.fnUntraced(
  function*(topology: Topology.Linked, cell: number, kind: typeof AppRequests.importedFile, file: string) {
    const parts: Array<Uint8Array> = []
    for (let start = 0;; start += partBytes) {
      const { part } = yield* askWithLongTimeout(topology, cell, kind, { file, start })
      if (part === null) return undefined
      parts.push(part.bytes)
      if (start + partBytes >= part.total) return Buffer.concat(parts)
    }
  }
)
