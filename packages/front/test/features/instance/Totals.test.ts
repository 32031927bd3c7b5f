import { assert, it, vi } from "@effect/vitest"
import { SharedResults } from "@rookery/store/cache/SharedResults"
import * as SharedResultsAlone from "@rookery/store/cache/SharedResultsAlone"
import { Effect } from "effect"
import * as Totals from "../../../src/features/instance/Totals.ts"

it.live.each([
  { accounts: 100, secondsMax: undefined, kept: 30 },
  { accounts: 1_000_000, secondsMax: undefined, kept: 600 },
  { accounts: 1_000_000, secondsMax: 30, kept: 30 }
])(
  "the numbers of $accounts accounts are kept for $kept s with the limit $secondsMax",
  ({ accounts, kept, secondsMax }) =>
    Effect.gen(function*() {
      const now = vi.spyOn(performance, "now")
      yield* Effect.addFinalizer(() => Effect.sync(() => now.mockRestore()))
      let posts = 0
      const store = {
        totals: Effect.sync(() => ({ accounts, posts, activeMonth: 0 })),
        activity: Effect.sync(() => [{ week: 0, posts, logins: accounts, registrations: 0 }])
      }
      const sharing = { results: yield* SharedResults, isSaving: () => false }
      const totals = yield* Totals.make(store, sharing, secondsMax)
      const activity = yield* Totals.makeActivity(store, sharing, secondsMax)
      for (const [second, shown] of [[0, 1], [kept - 1, 1], [kept + 1, 3]]) {
        now.mockReturnValue(1_000_000 + second * 1_000)
        posts++
        assert.deepStrictEqual([(yield* totals).posts, (yield* activity)[0].posts], [shown, shown], `after ${second} s`)
      }
    }).pipe(Effect.provide(SharedResultsAlone.layer))
)
