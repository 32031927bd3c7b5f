/** Carries out the staff's batches in slices. One runner at a time does this; after a crash, the next one continues. */
import { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"
import * as Invalidations from "../Invalidations.ts"
import * as BacklogPace from "../outbox/BacklogPace.ts"

/** A slice locks its accounts until it commits, and leaves an outbox row for each. */
const accountsPerSliceMax = 100

export const start = Effect.gen(function*() {
  const { batches } = yield* SanctionStore
  const bus = yield* Bus
  const pace = BacklogPace.make()
  const round = Effect.gen(function*() {
    const size = Math.min(pace.size(), accountsPerSliceMax)
    const slice = Effect.tap(
      batches.processSlice(size),
      (changed) => changed?.length ? Invalidations.accountsChanged(bus, changed) : Effect.void
    )
    return (yield* BacklogPace.run(pace, size, slice)) === undefined ? undefined : Jobs.after(0)
  })
  yield* Jobs.singleton({
    name: "account-batches",
    everyMillis: 1_000,
    when: PendingWork.accountBatches,
    failure: "carrying out a batch failed; trying again"
  }, round)
})
