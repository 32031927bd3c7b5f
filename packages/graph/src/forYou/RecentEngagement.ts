/**
 * Keeps a runner's engagement log in step with Postgres. The log is loaded for the first reader, and again when the
 * runner's shards change. It is dropped when nobody has read "For you" for an hour.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import { EngagementStore, engagementWords, type LogPosition } from "@rookery/store/forYou/EngagementStore"
import { Deferred, Effect, Latch, type Scope } from "effect"
import * as Candidates from "./Candidates.ts"
import * as EngagementLog from "./EngagementLog.ts"

export interface Settings {
  readonly forYou: Score.Settings
  /** Memory for recent engagement, in bytes. Beyond it, the oldest is forgotten early. */
  readonly engagementBytesMax: number
  /** If the engagement in memory is older than this, a reader waits a moment for the latest. */
  readonly engagementMaxAgeMillis: number
}

export interface RecentEngagement {
  /** Undefined while the log is loading. */
  readonly current: Effect.Effect<Candidates.Candidates | undefined>
}

const updateMillis = 5_000
const idleMillis = 3_600_000

/** How long a reader waits for an update. Once an update has run for longer, readers no longer wait. */
const waitMillis = 400

/** The pause after a failure, so that readers do not cause one attempt after the other. */
const retryMillis = 1_000

interface Memory {
  readonly shards: string
  readonly log: EngagementLog.EngagementLog
  candidates: Candidates.Candidates
  /** When the tuning was last read, and which one is in use. */
  readonly tuning: { readAt: number; version: string }
  /** The log has everything up to here. Undefined until it is loaded. */
  position?: LogPosition
  /** An update that is under way, or that failed and continues. */
  pending?: { readonly to: LogPosition; after: bigint | undefined } | undefined
}

/** Applies a page of the store. */
export const apply = (log: Pick<EngagementLog.EngagementLog, "add" | "remove">, words: Int32Array): void => {
  for (let at = 0; at < words.length; at += engagementWords) {
    const kind = words[at + 4]! >> 1
    const engagement = {
      account: words[at]!,
      high: words[at + 1]!,
      low: words[at + 2]!,
      minute: words[at + 3]!,
      kind: Math.abs(kind) as Score.Kind,
      isEstablished: (words[at + 4]! & 1) === 1
    }
    // Later versions may log more kinds.
    if (engagement.kind > 3) continue
    if (kind < 0) log.remove(engagement)
    else log.add(engagement)
  }
}

/** `ownShards` returns the shards that the runner has now, of `shardCount`. */
export const start = (
  settings: Settings,
  ownShards: () => ReadonlyArray<number>,
  shardCount?: number
): Effect.Effect<RecentEngagement, never, EngagementStore | Scope.Scope> =>
  Effect.gen(function*() {
    const store = yield* EngagementStore
    const { fadeMillis, newAccountMillis } = settings.forYou
    const spanMillis = Score.postAgeMillisMax
    const wanted = Latch.makeUnsafe(false)
    let memory: Memory | undefined
    let readAt = -Infinity
    /** When the latest update began, and whether it still runs. */
    let updatedAt = -Infinity
    let isUpdating = false
    let nextUpdate = Deferred.makeUnsafe<void>()

    const memoryOf = (shards: string): Memory => {
      const log = EngagementLog.make(settings.engagementBytesMax, fadeMillis)
      return {
        shards,
        log,
        candidates: Candidates.make(log, settings.forYou),
        tuning: { readAt: -Infinity, version: "" }
      }
    }

    const tune = (own: Memory, shards: number) =>
      Effect.map(store.tuning, (tuning) => {
        own.tuning.readAt = performance.now()
        const version = `${tuning?.at}`
        if (version === own.tuning.version) return
        own.tuning.version = version
        const inUse = Tuning.apply(settings.forYou, tuning)
        own.candidates = Candidates.make(own.log, inUse, shards / (shardCount ?? shards))
      })

    const update = Effect.gen(function*() {
      const shards = ownShards()
      const own = memory?.shards === shards.join() ? memory : memoryOf(shards.join())
      memory = own
      if (performance.now() - own.tuning.readAt > Tuning.freshMillis) yield* tune(own, shards.length)
      const pending = own.pending ??= { to: yield* store.position, after: undefined }
      do {
        const page = yield* store.read({ ...pending, from: own.position, shards, newAccountMillis, spanMillis })
        apply(own.log, page.words)
        pending.after = page.next
      } while (pending.after !== undefined)
      own.position = pending.to
      own.pending = undefined
    })

    const round = Effect.suspend(() => {
      const done = nextUpdate
      nextUpdate = Deferred.makeUnsafe()
      updatedAt = performance.now()
      isUpdating = true
      const isUnused = updatedAt - readAt > idleMillis
      if (isUnused) memory = undefined
      return Effect.ensuring(
        isUnused ? Effect.succeed(Jobs.after(Infinity)) : Effect.tapCause(update, () => Effect.sleep(retryMillis)),
        Effect.suspend(() => {
          isUpdating = false
          Metrics.engagements.value = memory?.log.size() ?? 0
          Metrics.engagementMemory.value = memory?.log.bytes() ?? 0
          return Deferred.succeed(done, undefined)
        })
      )
    })
    const failure = "recent engagement could not be read"
    yield* Jobs.start(
      { name: "recent-engagement", everyMillis: updateMillis, isDelayed: true, due: wanted, failure },
      round
    )

    const loaded = () => memory?.position === undefined ? undefined : memory.candidates
    return {
      current: Effect.suspend(() => {
        readAt = performance.now()
        const age = readAt - updatedAt
        const isFresh = loaded() !== undefined && age < settings.engagementMaxAgeMillis
        if (isFresh || (isUpdating && age > waitMillis)) return Effect.succeed(loaded())
        const done = nextUpdate
        wanted.openUnsafe()
        return Effect.map(Effect.timeoutOption(Deferred.await(done), waitMillis), loaded)
      })
    }
  })
