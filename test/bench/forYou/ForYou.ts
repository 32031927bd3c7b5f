/**
 * Measures the "For you" timeline: its hit rate in a replay of real events, and its speed and cost on a large server.
 */
import * as OutsideData from "@rookery/testkit/OutsideData"
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { UsageError } from "../harness/Options.ts"
import * as Events from "./Events.ts"
import * as Replay from "./Replay.ts"
import * as Report from "./Report.ts"
import * as Scale from "./Scale.ts"

export interface ForYouData {
  readonly replay: Replay.Replayed | undefined
  readonly scale: unknown
}

const full = { accounts: 100_000, engagements: 5_000_000, readers: 1_000, rate: 100, samples: 5_000, followers: 100 }

const nothingToAsk =
  'no event of the last fifth has an item that "For you" could show: one that is new to the person, ' +
  "and had its first event earlier, but at most 14 days earlier. The columns must be `seconds person item`"

const runReplay = Effect.fnUntraced(function*(options: BenchOptions) {
  const file = options.more.get("events")
  if (file === undefined && !OutsideData.has("links")) {
    return yield* Effect.fail(new UsageError("the replay needs --events FILE. Leave it out with --part scale"))
  }
  const all = file === undefined ? Events.parse(OutsideData.read("links")) : Events.read(file)
  const events = all.slice(0, all.length * whole(options, "percent", 100) / 100)
  yield* say(`replaying ${events.length} events`)
  const samples = Math.max(1, whole(options, "samples", full.samples))
  const result = yield* Replay.replay(events, samples, whole(options, "followers", full.followers))
  return result.asked > 0
    ? result
    : yield* Effect.fail(new UsageError(nothingToAsk))
})

const runScale = (options: BenchOptions) => {
  const scaled = (name: "accounts" | "engagements" | "readers") =>
    whole(options, name, Math.round(full[name] * options.scale))
  const size = { accounts: scaled("accounts"), engagements: scaled("engagements"), readers: scaled("readers") }
  return Effect.scoped(Scale.measure(options, size, whole(options, "rate", full.rate), whole(options, "runners", 1)))
}

export const forYou: Bench<ForYouData> = {
  name: "for-you",
  about: "the ranked timeline: hit rate in a replay; first pages over HTTP, compared with SQL; memory; cost of a like",
  options: {
    part: "replay, scale or both (both; with --events only replay)",
    events: "file of lines `seconds person item`, plain or gzip (the links of Twitter in 2010)",
    samples: `events of the last fifth before which the replay ranks (${full.samples})`,
    percent: "replays only this first part of the events. Use 80 while you change the ranking (100)",
    followers: `of each item's author. Below 100, every fifth place goes to a new item (${full.followers})`,
    accounts: `accounts (${full.accounts} × scale)`,
    engagements: `likes of the last two days (${full.engagements} × scale)`,
    readers: `accounts that read (${full.readers} × scale)`,
    rate: `first pages/s (${full.rate})`,
    runners: "runner processes (1)"
  },
  run: Effect.fnUntraced(function*(options) {
    const part = options.more.get("part") ?? (options.more.has("events") ? "replay" : "both")
    if (!["replay", "scale", "both"].includes(part)) {
      return yield* Effect.fail(new UsageError(`--part must be replay, scale or both, not "${part}"`))
    }
    const replay = part === "scale" ? undefined : yield* runReplay(options)
    const scale = part === "replay" ? undefined : yield* runScale(options)
    const parts = [replay && Report.ofReplay(replay), scale && Report.ofScale(scale)].filter((one) => one !== undefined)
    const searches = scale && Object.entries(scale.searches).map(([name, { latency }]) => ({ name, latency }))
    return {
      tables: parts.flatMap(({ tables }) => tables),
      goals: parts.flatMap(({ goals }) => goals),
      charts: [],
      data: { replay, scale: scale && { ...scale, searches } }
    }
  })
}
