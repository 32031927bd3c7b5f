/**
 * Schedules the comparisons with each other datacenter. Records of the last day are compared often, the newest most
 * often. `FullScan.ts` goes through all records.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import * as Jobs from "@rookery/observe/Jobs"
import { leadMillis } from "@rookery/store/ids/IdSource"
import { Clock, Effect } from "effect"
import { LinkDown } from "../links/DatacenterLinks.ts"
import { forEachOther, nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import * as FullScan from "./FullScan.ts"
import type { GossipContext } from "./GossipContext.ts"
import * as Repair from "./Repair.ts"
import { hour, rangesAt } from "./RepairRanges.ts"
import * as ScanState from "./ScanState.ts"
import type { ScanStore } from "./ScanStore.ts"

const isUnreachable = (error: unknown): boolean => error instanceof LinkDown || error instanceof DatacenterUnreachable

/** Repeats `round`, which returns its next pause. An unreachable datacenter is no failure. */
const repeat = <E>(name: string, what: string, everyMillis: number, round: Effect.Effect<number, E>) =>
  Jobs.run(
    { name, everyMillis, retryMillis: "backoff", failure: `${what} failed; retrying` },
    Effect.catch(Effect.map(round, Jobs.after), (error) => isUnreachable(error) ? Effect.void : Effect.fail(error))
  )

/** Compares all records with `origin` once, however many requests that takes. */
export const catchUp = Effect.fnUntraced(function*(context: GossipContext, listener: ApplyListener, origin: number) {
  const { everything } = rangesAt(context, origin, yield* Clock.currentTimeMillis, yield* leadMillis)
  yield* Repair.compare({ ...Repair.pass(context, listener, origin), asksMax: Infinity }, everything())
})

/** Rounds between two comparisons of the last day: by default ten minutes, and an hour while the full scan rests. */
const dayRounds = { normal: 40, resting: 240 }

const recent = (state: ScanState.ScanState) => {
  const { context, name, origin, progress } = state
  let waited = 0
  return Effect.gen(function*() {
    if (!ScanState.isQuiet(state)) {
      if (waited++ < ScanState.quietChecksMax || !context.links.state(name).connected) {
        return context.settings.repairMillis
      }
      // A full stream drops its oldest messages, also unread ones.
      ScanState.suspectLoss(state)
    }
    waited = 0
    const pass = ScanState.newPass(state)
    const now = yield* Clock.currentTimeMillis
    const { ahead, between, days } = rangesAt(context, origin, now, yield* leadMillis)
    const { rounds } = progress
    yield* ScanState.compare(state, pass, [...between(hour / 6, 0), ...ahead()])
    if (rounds % 4 === 0) yield* ScanState.compare(state, pass, between(2 * hour, hour / 6))
    if (rounds % dayRounds[ScanState.isResting(state, days) ? "resting" : "normal"] === 0) {
      yield* ScanState.compare(state, pass, between(26 * hour, 2 * hour))
    }
    if (rounds % 4 === 0) yield* Repair.placeholders(pass)
    // For a stream that was lost while its link seemed to be up. After a known outage, the full scan finds the posts
    // sooner.
    if (rounds % 40 === 39) yield* ScanState.fetchMissedPosts(state, Snowflake.floorAt(now - 2 * hour), Snowflake.idMax)
    progress.rounds++
    return context.settings.repairMillis
  })
}

const loops = (state: ScanState.ScanState) => {
  const { context, name } = state
  const { fullScanMillis, repairMillis } = context.settings
  const loaded = <E>(round: Effect.Effect<number, E>) =>
    Effect.andThen(Effect.suspend(() => ScanState.load(state)), round)
  return Effect.all([
    repeat(`repair-recent:${name}`, `comparing recent records with ${name}`, repairMillis, loaded(recent(state))),
    repeat(`repair-all:${name}`, `comparing all records with ${name}`, fullScanMillis, loaded(FullScan.round(state)))
  ], { concurrency: "unbounded", discard: true }).pipe(Effect.ensuring(ScanState.save(state)))
}

export const start = (context: GossipContext, listener: ApplyListener, store: ScanStore) =>
  forEachOther(context, (origin) =>
    Jobs.onOneRunner(
      `gossip-repair-${nameOf(context, origin)}`,
      // Start with new state each time this runner gets the singleton.
      Effect.suspend(() => loops(ScanState.make(context, listener, store, origin)))
    ))
