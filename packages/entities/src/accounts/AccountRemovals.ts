/**
 * Deletes the accounts of people who asked for it. Others no longer see such an account, since it is suspended at once.
 * One runner at a time does this; after a crash, the next one continues.
 */
import { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import * as Invalidations from "../Invalidations.ts"
import * as BacklogPace from "../outbox/BacklogPace.ts"

const intervalMillis = 2_000

export const start = Effect.gen(function*() {
  const accounts = yield* AccountStore
  const bus = yield* Bus
  // A batch can queue thousands of accounts.
  const pace = BacklogPace.make()
  const round = Effect.gen(function*() {
    const account = yield* accounts.nextRemoval
    if (account === undefined) return undefined
    const removal = Effect.andThen(accounts.remove(account), Invalidations.accountsChanged(bus, [account]))
    yield* BacklogPace.run(pace, 1, removal)
    return Jobs.after(0)
  })
  yield* Jobs.singleton({
    name: "account-removals",
    everyMillis: intervalMillis,
    when: PendingWork.accountRemovals,
    failure: "deleting an account failed; trying again"
  }, round)
})
