/** Reads the state of the links to other datacenters: what waits on each side, and what went wrong. */
import * as Status from "@rookery/datacenters/postgres/Status"
import * as Restored from "@rookery/datacenters/rejoin/Restored"
import { Effect } from "effect"
import * as Scrape from "../Scrape.ts"
import * as status from "../Status.ts"
import { linkOf, type LinkStatus } from "./LinkReport.ts"

export type { LinkStatus }

export interface DatacentersStatus {
  readonly own: string
  readonly links: ReadonlyArray<LinkStatus>
  /** Changes that are not sent yet. */
  readonly backlog: { readonly rows: number; readonly oldestSeconds: number }
  /** Share of requested remote posts that were in the cache, 0…1. Undefined if none was requested. */
  readonly cacheHitRate: number | undefined
  /** The datacenters that the last rejoin has left out. */
  readonly unasked?: ReadonlyArray<string>
}

/** Undefined if there are no others. */
export const read = Effect.gen(function*() {
  const { others, own, refusals, waiting } = yield* Status.read
  if (others.length === 0) return undefined
  const single = yield* status.singleProcess
  const members = single === undefined ? yield* status.members : [single]
  const samples =
    (yield* Effect.forEach(members, ({ opsUrl }) => opsUrl === undefined ? Effect.succeed([]) : Scrape.member(opsUrl), {
      concurrency: 8
    })).flat()
  const hits = Scrape.sumOf(samples, "rookery_remote_content_cache_hits_total")
  const requests = hits + Scrape.sumOf(samples, "rookery_remote_content_cache_misses_total")
  const found: DatacentersStatus = {
    own,
    links: others.map((name) => linkOf(samples, refusals, name)),
    backlog: waiting,
    cacheHitRate: requests === 0 ? undefined : hits / requests,
    unasked: yield* Restored.unaskedNames
  }
  return found
})
