/**
 * Deletes the accounts of people who asked for it. Others no longer see such an account, since it is suspended at once.
 * One runner at a time does this; after a crash, the next one continues.
 */
import { Bus } from "@rookery/bus/Bus"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { Effect, Schedule } from "effect"
import { Sharding } from "effect/cluster"
import * as Invalidations from "../Invalidations.ts"

const intervalMillis = 2_000

export const start = Effect.gen(function*() {
  const accounts = yield* AccountStore
  const bus = yield* Bus
  const sharding = yield* Sharding.Sharding
  /** Returns whether there was an account to delete. */
  const step = Effect.gen(function*() {
    const account = yield* accounts.nextRemoval
    if (account === undefined) return false
    yield* accounts.remove(account)
    yield* Invalidations.accountsChanged(bus, [account])
    return true
  })
  const round = Effect.repeat(step, { while: (wasThere) => wasThere }).pipe(
    Effect.catchCause((cause) => Effect.logWarning("deleting an account failed; trying again", cause)),
    Effect.repeat(Schedule.spaced(intervalMillis)),
    Effect.asVoid
  )
  yield* sharding.registerSingleton("account-removals", round)
})
