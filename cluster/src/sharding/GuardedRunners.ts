/**
 * Sends the requests of a front through one `RunnerBreaker` for each runner. Only here is it known which runner gets a
 * request.
 */
import { Read, ReadMemory } from "@rookery/protocol/TimelineShard"
import { Effect, Exit, FiberSet, Layer } from "effect"
import { Reply, type RunnerAddress, Runners } from "effect/cluster"
import { type Rpc, RpcSchema } from "effect/rpc"
import * as RunnerBreaker from "./RunnerBreaker.ts"
import type { Knobs } from "./ShardingSettings.ts"

const isStream = (rpc: Rpc.Any): boolean => RpcSchema.isStreamSchema((rpc as Rpc.AnyWithProps).successSchema)

const readsHome = ({ _tag }: Rpc.Any): boolean => _tag === ReadMemory._tag || _tag === Read._tag

export const layer = (knobs: Knobs): Layer.Layer<Runners.Runners, never, Runners.Runners> =>
  Layer.effect(
    Runners.Runners,
    Effect.gen(function*() {
      const runners = yield* Runners.Runners
      const run = yield* FiberSet.makeRuntime()
      const breakers = new Map<string, RunnerBreaker.RunnerBreaker>()
      const failoverMillis = knobs.lockExpirationMillis + knobs.assignmentsMillis

      const breakerOf = (address: RunnerAddress.RunnerAddress): RunnerBreaker.RunnerBreaker => {
        const name = `${address.host}:${address.port}`
        const known = breakers.get(name)
        if (known !== undefined) return known
        const breaker = RunnerBreaker.make({
          address,
          failoverMillis,
          ping: runners.ping(address),
          now: () => performance.now()
        })
        breakers.set(name, breaker)
        run(breaker.watch).addObserver(() => breakers.delete(name))
        return breaker
      }
      return Runners.Runners.of({
        ...runners,
        send: (options) => {
          const { address, message } = options
          // Streams never end, and acknowledgements and interruptions belong to requests that were sent already.
          if (message._tag !== "OutgoingRequest" || isStream(message.rpc)) return runners.send(options)
          const { address: actor, requestId } = message.envelope
          // Effect 4.1 forgets a request only when it gets a reply. If sending just failed, each refused request would
          // stay in memory.
          return Effect.catchTag(
            breakerOf(address).guard(actor, runners.send(options), readsHome(message.rpc)),
            "MailboxFull",
            (refusal) =>
              message.respond(new Reply.WithExit({ id: requestId, requestId, exit: Exit.fail(refusal as never) }))
          )
        }
      })
    })
  )
