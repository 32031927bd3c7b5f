/**
 * Mints ids with a leased machine id. The lease is renewed in the background, or on demand. After losing a lease, the
 * process leases another machine id. While the lease cannot be proven, nothing is minted.
 *
 * Ids contain the database's time. Between renewals, this process advances that time with the monotonic clock. So all
 * processes of a datacenter agree on the time, and changes of the wall clock have no effect. While posts from a clock
 * that was ahead exist, all processes add the same lead (clock/IdLead.ts).
 */
import * as IdGenerator from "@rookery/domain/ids/IdGenerator"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { idMintRefusals } from "@rookery/observe/Metrics"
import * as Outages from "@rookery/observe/Outages"
import { Clock, Deferred, Effect, Latch, Layer, type Scope } from "effect"
import { randomUUID } from "node:crypto"
import type { StoreError } from "../StoreError.ts"
import { type AccountMachines, IdSource, IdsUnavailable, minting, noAccountMachines } from "./IdSource.ts"
import * as LeaseClock from "./LeaseClock.ts"
import { LeaseStore, type MachineLease } from "./LeaseStore.ts"
import type { Block } from "./MachineRanges.ts"

/** All times in milliseconds. */
export interface LeasedIdsOptions {
  readonly block: Block
  /** Name of this process in the lease row. A random part is added. */
  readonly process: string
  readonly leaseMillis: number
  /**
   * How far ahead of the database's time a lease reserves ids. After the clock was set back, ids can be ahead of the
   * clock by as much.
   */
  readonly aheadMillis: number
  readonly renewMillis: number
  /** Timeouts of one call to the lease store, and of one `mint`. */
  readonly callMillisMax: number
  readonly mintMillisMax: number
}

export const defaults = {
  leaseMillis: 10_000,
  aheadMillis: 2_000,
  renewMillis: 700,
  callMillisMax: 2_000,
  mintMillisMax: 3_000
} as const

/** Minimum pauses between renewals in milliseconds: after a failure, and after a success. */
const failedPauseMillis = 200
const pauseMillis = 10
/**
 * After `idleRounds` renewals without a new id, the process renews only every `idleLeaseShare` of the lease time. The
 * next id may then wait for a renewal.
 */
const idleRounds = 10
const idleLeaseShare = 0.4

interface State {
  readonly generator: IdGenerator.IdGenerator
  readonly clock: LeaseClock.LeaseClock
  /** Those of the last lease. */
  accountMachines: AccountMachines
  readonly renewalRequested: Latch.Latch
  /** Completes when the current or next attempt to acquire or renew the lease ends. */
  round: Deferred.Deferred<void>
  roundsWithoutId: number
  /** Set while renewals fail. */
  failure: IdsUnavailable["reason"] | undefined
}

const noteFailure = (state: State, reason: IdsUnavailable["reason"], cause?: unknown) =>
  Effect.suspend(() => {
    const isNew = state.failure !== reason
    state.failure = reason
    if (!isNew) return Effect.void
    const name = reason === "blockFull" ? Logs.names.leaseBlockFull : Logs.names.leaseRenewalFailed
    return cause === undefined ? Effect.logWarning(name) : Effect.logWarning(name, cause)
  })

const makeLeasing = (options: LeasedIdsOptions, state: State) =>
  Effect.gen(function*() {
    const store = yield* LeaseStore
    const holder = `${options.process}/${randomUUID()}`

    /** Calls the lease store and uses the returned lease. Returns false if there is none. */
    const take = (call: Effect.Effect<MachineLease | undefined, StoreError>) =>
      Effect.gen(function*() {
        const askedAt = state.clock.read()
        const lease = yield* Effect.timeout(call, options.callMillisMax)
        if (lease === undefined) return false
        const numbers = lease.accountMachines ?? state.accountMachines.numbers
        state.accountMachines = { numbers, takeAccounts: lease.takesAccounts }
        const granted = LeaseClock.synchronize(state.clock, askedAt, lease)
        IdGenerator.grant(state.generator, { ...granted, accountMachines: numbers })
        state.failure = undefined
        return true
      })

    const acquire = take(store.acquire(options.block, holder, options.leaseMillis, options.aheadMillis)).pipe(
      Effect.flatMap((isLeased) =>
        isLeased
          ? Effect.logInfo(Logs.names.leaseAcquired).pipe(
            Effect.annotateLogs({ machine: state.generator.lease?.machine, holder })
          )
          : noteFailure(state, "blockFull")
      )
    )

    const replace = (machine: number) =>
      Effect.suspend(() => {
        IdGenerator.revoke(state.generator)
        return Effect.logWarning(Logs.names.leaseLost).pipe(Effect.annotateLogs({ machine, holder }))
      }).pipe(Effect.andThen(acquire))

    const renew = (machine: number) =>
      take(store.renew(machine, holder, options.leaseMillis, options.aheadMillis)).pipe(
        Effect.flatMap((isOurs) => isOurs ? Effect.void : replace(machine))
      )

    const round = Effect.suspend(() =>
      state.generator.lease === undefined ? acquire : renew(state.generator.lease.machine)
    ).pipe(
      Effect.catchCause((cause) => noteFailure(state, "leaseUnproven", cause))
    )

    const release = Effect.suspend(() => {
      const { lastMillis, lease } = state.generator
      if (lease === undefined) return Effect.void
      IdGenerator.revoke(state.generator)
      return store.release(lease.machine, holder, lastMillis === Snowflake.epochMillis ? 0 : lastMillis)
    }).pipe(
      Effect.timeout(options.callMillisMax),
      Effect.catchCause((cause) => noteFailure(state, "leaseUnproven", cause))
    )
    return { round, release }
  })

/** Renews the lease every `renewMillis`, or on demand. */
const keepLeased = (options: LeasedIdsOptions, state: State, round: Effect.Effect<void>) =>
  Jobs.start(
    { name: "machine-lease", everyMillis: options.renewMillis, due: state.renewalRequested, isQuiet: true },
    Effect.gen(function*() {
      yield* round
      yield* state.renewalRequested.close
      yield* Deferred.succeed(state.round, undefined)
      state.round = Deferred.makeUnsafe()
      yield* Effect.sleep(state.failure === undefined ? pauseMillis : failedPauseMillis)
      // The round has logged the failure.
      if (state.failure !== undefined) return yield* Effect.fail(state.failure)
      const isIdle = ++state.roundsWithoutId > idleRounds
      return isIdle ? Jobs.after(Math.max(options.renewMillis, idleLeaseShare * options.leaseMillis)) : undefined
    })
  )

/** Starts a renewal and waits for the result. */
const awaitRound = (state: State): Effect.Effect<void> =>
  Effect.suspend(() => Effect.andThen(state.renewalRequested.open, Deferred.await(state.round)))

const unavailable = (state: State) =>
  Effect.suspend(() => {
    idMintRefusals.value++
    return Effect.fail(new IdsUnavailable({ reason: state.failure ?? "leaseUnproven" }))
  })

const makeMinting = (options: LeasedIdsOptions, state: State) => {
  const now = (): number => LeaseClock.now(state.clock)

  const fillWithRetries = (batch: IdGenerator.Batch): Effect.Effect<Array<bigint>> =>
    Effect.suspend(() => {
      const refusal = IdGenerator.fill(state.generator, batch, now)
      if (refusal === undefined) return Effect.succeed(batch.ids)
      const pause = refusal._tag === "Wait" ? Effect.sleep(refusal.millis) : awaitRound(state)
      return Effect.andThen(pause, fillWithRetries(batch))
    })

  const mintOn = (machines: ReadonlyArray<IdGenerator.Wanted>) =>
    Effect.suspend(() => {
      if (state.roundsWithoutId > idleRounds) state.renewalRequested.openUnsafe()
      state.roundsWithoutId = 0
      const batch = IdGenerator.batchOf(state.generator, machines)
      const refusal = IdGenerator.fill(state.generator, batch, now)
      if (refusal === undefined) return Effect.succeed(batch.ids)
      // The renewals go on in the background.
      if (refusal._tag !== "Wait" && Outages.breakers.Postgres.isOpen()) return unavailable(state)
      return Effect.timeoutOrElse(fillWithRetries(batch), {
        // An account machine may allow only 16 ids in a millisecond, and a busy process wakes up late.
        duration: options.mintMillisMax + Math.floor(machines.length / 4),
        orElse: () => unavailable(state)
      })
    })
  const leadMillis = (): number =>
    state.generator.lease === undefined
      ? 0
      : Math.round(IdGenerator.leadAt(state.generator.lease, LeaseClock.now(state.clock)))
  const timeMillis = (): number => Math.floor(LeaseClock.now(state.clock)) + leadMillis()
  return { ...minting(mintOn, () => state.accountMachines), leadMillis, timeMillis }
}

const make = (
  options: LeasedIdsOptions
): Effect.Effect<IdSource["Service"], IdsUnavailable, LeaseStore | Scope.Scope> =>
  Effect.gen(function*() {
    const clock = LeaseClock.make(yield* Clock.Clock)
    const renewalRequested = yield* Latch.make()
    const state: State = {
      generator: IdGenerator.make(),
      clock,
      accountMachines: noAccountMachines,
      renewalRequested,
      round: Deferred.makeUnsafe(),
      roundsWithoutId: 0,
      failure: undefined
    }
    const { release, round } = yield* makeLeasing(options, state)
    yield* Effect.addFinalizer(() => release)
    yield* keepLeased(options, state, round)
    // A killed process holds its machine id until the lease expires. So if all ids look taken, wait for one lease time.
    yield* awaitRound(state).pipe(
      Effect.repeat({ until: () => state.generator.lease !== undefined }),
      Effect.timeoutOrElse({
        duration: options.leaseMillis + options.callMillisMax,
        orElse: () => unavailable(state)
      })
    )
    return makeMinting(options, state)
  })

/**
 * Holds a lease for as long as the layer lives. Building the layer fails if no machine id becomes free within one lease
 * time.
 */
export const layer = (options: LeasedIdsOptions): Layer.Layer<IdSource, IdsUnavailable, LeaseStore> =>
  Layer.effect(IdSource, make(options))
