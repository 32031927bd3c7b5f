/** Merges the pages of public, hashtag and link timelines of all datacenters. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { boundsOf, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as PartialAnswers from "@rookery/front/datacenters/PartialAnswers"
import type { Discovery } from "@rookery/front/read/Discovery"
import { Effect } from "effect"
import * as DiscoveryRequests from "../messages/requests/DiscoveryRequests.ts"
import { postsMax } from "../messages/requests/ReadRequests.ts"
import type { Linked } from "../Topology.ts"
import type { Gathering } from "./Gathering.ts"

type Ids = ReadonlyArray<bigint>

const cacheMillis = 1_000

/** The newest posts of one datacenter. Nearly all reads are cut from this list, whatever their limit and cursors. */
const head = { maxId: Snowflake.idMax, sinceId: 0n, minId: 0n, limit: postsMax }

/** Cuts a page from a list that has the newest first. */
const cut = (ids: Ids, query: PageQuery): Ids => {
  const { above, below, upwards } = boundsOf(query)
  const within = ids.filter((id) => id > above && id < below)
  return upwards ? within.slice(-query.limit) : within.slice(0, query.limit)
}

/** Whether a datacenter's newest posts (`head`) suffice for the page, so that no older posts are needed. */
const covers = (ids: Ids, query: PageQuery): boolean => {
  const { above, upwards } = boundsOf(query)
  return ids.length < head.limit || ids.at(-1)! <= above || (!upwards && cut(ids, query).length === query.limit)
}

export const make = Effect.fnUntraced(function*({ datacenters }: Linked, gathering: Gathering) {
  const gather = yield* gathering.of(DiscoveryRequests.timeline, { cacheMillis })

  const completion: Discovery["timeline"] = (timeline, { onlyMedia = false, origin }) =>
    Effect.fnUntraced(function*(query, local) {
      if (origin === "own") yield* PartialAnswers.onlyOfSite
      const among = (datacenter: number): boolean =>
        origin === undefined || datacenters.cells.includes(datacenter) === (origin === "own")
      const { limit, maxId = head.maxId, minId, shownTo, sinceId } = query
      const heads = shownTo === undefined ? yield* gather({ ...head, timeline, onlyMedia }, { among }) : undefined
      const viewer = shownTo === undefined ? {} : { viewer: shownTo.viewer ?? null }
      const { answers, isPartial } = heads?.answers.every(({ ids }) => covers(ids, query)) === true
        ? heads
        : yield* gather({ limit, maxId, minId, sinceId, timeline, onlyMedia, ...viewer }, { among })
      const all = new Set([...local, ...answers.flatMap(({ ids }) => cut(ids, query))])
      return { value: cut([...all].sort((a, b) => a < b ? 1 : -1), query), isPartial }
    })
  return completion
})
