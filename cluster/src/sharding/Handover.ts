/**
 * Moves shards between runners with short pauses (decision 172).
 *
 * A runner starts on standby: it is a member and can send messages, but has no shards. It then takes its shards in
 * steps, and gives them away in steps before it stops. Each change is announced on the bus, so that all members act on
 * it together. Without the bus, they notice it at their next regular read.
 */
import { Bus } from "@rookery/bus/Bus"
import { Clock, Context, Duration, Effect, Equal, FiberHandle, Latch, Layer, Option, Schedule, Stream } from "effect"
import { type ClusterError, RunnerStorage, type ShardId, ShardingConfig } from "effect/cluster"
import * as PatientClock from "./PatientClock.ts"
import * as ReadOnlyShards from "./ReadOnlyShards.ts"
import { ownEntry, takesShards } from "./RunnerWeights.ts"
import * as ShardingClock from "./ShardingClock.ts"

export class Handover extends Context.Service<Handover, {
  /** Takes this runner's share of the shards. Call it when the actors are ready. */
  readonly join: Effect.Effect<void, ClusterError.PersistenceError>
  /** Gives all shards to the other runners while this one still works. The last runner keeps them. */
  readonly leave: Effect.Effect<void>
  /** The members and their health, if sharding has just read them. */
  readonly recentMembers: () => Members | undefined
  /** The clock that sharding must use. */
  readonly clock: Clock.Clock
}>()("rookery/cluster/Handover") {}

type Storage = RunnerStorage.RunnerStorage["Service"]
type Members = Effect.Success<Storage["getRunners"]>

const SUBJECT = "members"
/** The pause between attempts to lock shards grows by `step` milliseconds with each attempt that gets none. */
const LOCK_RETRY_MS = { step: 5, max: 200 }
const STEPS = 16
/** Time for actors to finish after the last step. */
const LEAVE_LIMIT_MS = 3000
/** Time for deliveries that began before the shards left. The outbox repeats those that need longer. */
const LINGER_MS = 250

const makeAnnouncements = Effect.gen(function*() {
  const membersChanged = Latch.makeUnsafe()
  const bus = Option.getOrUndefined(yield* Effect.serviceOption(Bus))
  if (bus === undefined) return { membersChanged, announce: membersChanged.open }
  const log = (error: unknown) => Effect.logDebug("Changes of members are not announced", error)
  yield* Stream.unwrap(bus.subscribe(SUBJECT)).pipe(
    Stream.runForEach(() => membersChanged.open),
    Effect.catch(log),
    Effect.forkScoped
  )
  return {
    membersChanged,
    announce: Effect.andThen(Effect.catch(bus.publish(SUBJECT, new Uint8Array(0)), log), membersChanged.open)
  }
})

/** Records which shards this runner has locked, and how its attempts went. */
const trackLocks = (storage: Storage) => {
  const held = new Set<ShardId.ShardId>()
  let failures = 0
  let isLocking = false
  const operations: Pick<Storage, "acquire" | "release" | "releaseAll"> = {
    acquire: (address, shards) => {
      // Set here, since the time limit around the effect may start before the effect does.
      isLocking = true
      return Effect.map(storage.acquire(address, shards), (locked) => {
        isLocking = false
        failures = locked.length === 0 ? failures + 1 : 0
        for (const shard of locked) held.add(shard)
        return locked
      })
    },
    release: (address, shard) =>
      Effect.map(ShardingClock.withFullSleeps(storage.release(address, shard)), () => void held.delete(shard)),
    releaseAll: (address) => Effect.map(ShardingClock.withFullSleeps(storage.releaseAll(address)), () => held.clear())
  }
  const lockRetryMillis = () => isLocking ? undefined : Math.min(LOCK_RETRY_MS.max, LOCK_RETRY_MS.step * (1 + failures))
  return { held, operations, lockRetryMillis }
}

/**
 * Wraps the storage of members. `join` and `leave` take `millis` each. Without it, a runner has its shards from the
 * start.
 */
export const layer = (millis: number | undefined) =>
  Layer.effectContext(Effect.gen(function*() {
    const storage = yield* RunnerStorage.RunnerStorage
    const config = yield* ShardingConfig.ShardingConfig
    const { announce, membersChanged } = yield* makeAnnouncements
    const { held, lockRetryMillis, operations } = trackLocks(storage)
    const { address: self } = ownEntry(config, 1)
    /** 0 on standby, `STEPS` with the full share. */
    let step = millis === undefined ? STEPS : 0

    const register = Effect.suspend(() => Effect.tap(storage.register(ownEntry(config, step / STEPS), true), announce))
    const goTo = (next: number) => Effect.andThen(Effect.sync(() => void (step = next)), Effect.asVoid(register))
    const others = Effect.map(
      storage.getRunners,
      (members) =>
        members.flatMap(([member, healthy]) => healthy && !Equal.equals(member.address, self) ? [member] : [])
    )
    /** Moving in steps needs another runner, and is worth the time only if a front serves clients. */
    const mayStep = Effect.map(
      others,
      (members) => members.some(takesShards) && members.some((member) => !takesShards(member) && member.weight > 0)
    )

    /** Makes all steps towards `goal` but the last one. */
    const approach = Effect.fnUntraced(function*(goal: number) {
      if (millis === undefined || millis === 0) return
      while (Math.abs(goal - step) > 1 && (yield* mayStep)) {
        yield* goTo(step + Math.sign(goal - step))
        yield* Effect.sleep(millis / STEPS)
      }
    })

    const join = Effect.andThen(approach(STEPS), goTo(STEPS))

    // After a long pause, a runner refuses reads for up to two refreshes of its locks (`PauseGuard.ts`). Until then, the
    // others keep its shards.
    const rejoin = Effect.gen(function*() {
      if ((yield* others).some(takesShards)) yield* Effect.sleep(2 * Duration.toMillis(config.shardLockRefreshInterval))
      yield* join
    }).pipe(Effect.retry(Schedule.spaced(config.shardLockRefreshInterval)))
    const rejoining = yield* FiberHandle.make()
    let lastAwakeAt = Infinity
    const standByAfterPause = Effect.gen(function*() {
      const now = yield* Clock.currentTimeMillis
      const hasExpired = now - lastAwakeAt > Duration.toMillis(config.shardLockExpiration)
      lastAwakeAt = now
      if (hasExpired && millis !== undefined && step === STEPS) {
        yield* Effect.ensuring(goTo(0), FiberHandle.run(rejoining, rejoin))
      }
    })

    const leave = Effect.gen(function*() {
      yield* FiberHandle.clear(rejoining)
      yield* approach(0)
      if (!(yield* others).some(takesShards)) return
      yield* goTo(0)
      yield* Effect.repeat(Effect.void, { until: () => held.size === 0, schedule: Schedule.spaced(20) })
      yield* Effect.sleep(LINGER_MS)
    }).pipe(
      Effect.interruptible,
      Effect.timeout((millis ?? 0) + LEAVE_LIMIT_MS),
      Effect.catch((error) =>
        Effect.logWarning("the shards were not handed over; they move when this runner has ended", error)
      )
    )

    let lastRead: { readonly members: Members; readonly at: number } | undefined
    const recentMillis = 2 * Duration.toMillis(config.refreshAssignmentsInterval)
    const recentMembers = () =>
      lastRead && performance.now() - lastRead.at < recentMillis ? lastRead.members : undefined

    const wrapped = RunnerStorage.RunnerStorage.of({
      ...storage,
      ...operations,
      getRunners: Effect.map(storage.getRunners, (members) => {
        lastRead = { members, at: performance.now() }
        return members
      }),
      register: () => Effect.andThen(standByAfterPause, register),
      refresh: (address, shards) => Effect.andThen(standByAfterPause, storage.refresh(address, shards)),
      // Without healthy members, Effect marks itself healthy after each read. An announcement would start the next read
      // at once.
      setRunnerHealth: (address, healthy) =>
        Effect.tap(storage.setRunnerHealth(address, healthy), Equal.equals(address, self) ? Effect.void : announce)
    })
    const limits = ReadOnlyShards.limitsOf({
      lockRefreshMillis: Duration.toMillis(config.shardLockRefreshInterval),
      lockExpirationMillis: Duration.toMillis(config.shardLockExpiration)
    })
    const clock = ShardingClock.make(PatientClock.make(yield* Clock.Clock, [limits.cluster, limits.own]), {
      membersInterval: config.refreshAssignmentsInterval,
      membersChanged,
      lockRetryMillis
    })
    return Context.make(RunnerStorage.RunnerStorage, wrapped).pipe(
      Context.add(Handover, { join, leave, recentMembers, clock })
    )
  }))

/** Provide this to sharding. */
export const layerClock = Layer.effect(Clock.Clock, Effect.map(Handover, ({ clock }) => clock))
