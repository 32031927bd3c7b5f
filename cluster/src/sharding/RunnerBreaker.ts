/**
 * A front's circuit breaker and throttles for one runner (decision 153).
 *
 * The breaker judges the runner by pings. An actor's answer may also wait for Postgres or for the lock of a shard, but
 * a ping waits only for the runner's event loop. Time is counted in ticks, so even a long pause of this front is a
 * single tick.
 */
import * as ClientThrottle from "@rookery/domain/admission/ClientThrottle"
import * as Breaker from "@rookery/observe/Breaker"
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import { NotSent, RunnerSilent } from "@rookery/protocol/Errors"
import { Cause, Effect, Exit, Latch } from "effect"
import { ClusterError, type EntityAddress, type RunnerAddress, type Runners } from "effect/cluster"

type Send = ReturnType<Runners.Runners["Service"]["send"]>

export interface RunnerBreaker {
  /**
   * Sends a request to an actor, unless the breaker or a throttle refuses. With `hasFallback`, the request does not
   * wait for the next owner, but fails with `RunnerSilent` as soon as the breaker is open.
   */
  readonly guard: (actor: EntityAddress.EntityAddress, send: Send, hasFallback?: boolean) => Send
  /** Pings the runner while requests are in flight. Ends after `unusedTicksMax` ticks without a request. */
  readonly watch: Effect.Effect<void>
}

export interface Options<E = unknown> {
  readonly address: RunnerAddress.RunnerAddress
  readonly ping: Effect.Effect<void, E>
  /** Milliseconds after which the cluster has given the shards of a silent runner to others. */
  readonly failoverMillis: number
  readonly now: () => number
}

const tickMillis = 200
const pingMillisMax = 5_000
/** Ticks without the answer to a ping after which the breaker opens. */
const silentTicksMax = 5
/** A runner is overloaded after this many pings in a row that took longer than a tick. */
const latePingsMax = 5
const unusedTicksMax = 50

const tagOf = (cause: Cause.Cause<Effect.Error<Send>>) => cause.reasons.find(Cause.isFailReason)?.error._tag

export const make = ({ address, failoverMillis, now, ping }: Options): RunnerBreaker => {
  const breaker = Breaker.make("runners")
  /** A throttle for each kind of actor, so that too many likes do not stop reads. */
  const throttles = new Map<string, ClientThrottle.ClientThrottle>()
  const failoverTicks = silentTicksMax + Math.ceil(failoverMillis / tickMillis)
  let inFlight = 0
  let unusedTicks = 0
  let isPinging = false
  /** Ticks since the first ping or request that the runner did not answer; undefined after a successful ping. */
  let silentTicks: number | undefined
  let latePings = 0

  const opened = Latch.makeUnsafe()
  const setOpen = (isOpen: boolean): void => {
    breaker.setOpen(isOpen)
    if (isOpen) opened.openUnsafe()
    else opened.closeUnsafe()
  }
  const isOverloaded = (): boolean => latePings >= latePingsMax
  const setLatePings = (count: number): void => {
    if (isOverloaded()) ClusterHealth.state.overloadedRunners--
    latePings = count
    if (isOverloaded()) ClusterHealth.state.overloadedRunners++
    Metrics.runnersOverloaded.value = ClusterHealth.state.overloadedRunners
  }
  const probe = Effect.map(Effect.exit(Effect.timeout(ping, pingMillisMax)), (exit) => {
    isPinging = false
    if (Exit.isFailure(exit)) return setLatePings(0)
    setLatePings(silentTicks === 0 ? 0 : latePings + 1)
    silentTicks = undefined
    setOpen(false)
  })
  const tick = Effect.gen(function*() {
    yield* Effect.sleep(tickMillis)
    if (inFlight === 0) unusedTicks++
    if (silentTicks !== undefined) silentTicks++
    if (silentTicks === silentTicksMax) setOpen(true)
    // If requests still come, the runner still has shards.
    if (silentTicks === failoverTicks && unusedTicks < silentTicksMax) {
      yield* Effect.annotateLogs(Effect.logWarning(Logs.names.runnerUnreachable), {
        runner: `${address.host}:${address.port}`
      })
    }
    if (isPinging || (inFlight === 0 && silentTicks === undefined && latePings === 0)) return
    isPinging = true
    silentTicks ??= 0
    yield* Effect.forkChild(probe, { startImmediately: true })
  })
  const forget = Effect.sync(() => {
    setLatePings(0)
    setOpen(false)
  })

  const refuse = (actor: EntityAddress.EntityAddress): Send => {
    // The cluster retries after this error, so the request reaches the shard's next owner without delay.
    if (silentTicks! < failoverTicks) return Effect.fail(new ClusterError.RunnerUnavailable({ address }))
    breaker.refuse()
    return Effect.fail(new NotSent({ address: actor }))
  }
  const refuseAsSilent = (actor: EntityAddress.EntityAddress): Send => {
    breaker.refuse()
    return Effect.fail(new RunnerSilent({ address: actor }))
  }
  const throttleOf = (kind: string): ClientThrottle.ClientThrottle => {
    if (!throttles.has(kind)) throttles.set(kind, ClientThrottle.make(Math.random))
    return throttles.get(kind)!
  }
  /**
   * Whether the runner refused the request, or is so overloaded that the caller gave up. A shard that moves is no
   * refusal.
   */
  const isRefusal = (cause: Cause.Cause<Effect.Error<Send>>): boolean =>
    tagOf(cause) === "MailboxFull" || (isOverloaded() && Cause.hasInterrupts(cause))

  return {
    watch: tick.pipe(
      Effect.repeat({ until: () => unusedTicks >= unusedTicksMax }),
      Effect.ensuring(forget),
      Effect.asVoid
    ),
    guard: (actor, send, hasFallback = false) =>
      Effect.suspend(() => {
        unusedTicks = 0
        if (breaker.isOpen()) return hasFallback ? refuseAsSilent(actor) : refuse(actor)
        const throttle = throttleOf(actor.entityType)
        if (!throttle.admits(now())) {
          Metrics.throttled.at(actor.entityType).value++
          return Effect.fail(new NotSent({ address: actor }))
        }
        inFlight++
        const sent = Effect.onExit(send, (exit) => {
          inFlight--
          if (Exit.isSuccess(exit)) throttle.record(true, now())
          else if (isRefusal(exit.cause)) throttle.record(false, now())
          else if (tagOf(exit.cause) === "RunnerUnavailable") silentTicks ??= 0
          return Effect.void
        })
        return hasFallback ? Effect.raceFirst(sent, Effect.flatMap(opened.await, () => refuseAsSilent(actor))) : sent
      })
  }
}
