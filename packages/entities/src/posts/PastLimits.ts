/**
 * Narrows the past posts of people who asked for it. One runner at a time does this, and accounts take turns. After a
 * crash, the next runner continues.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as PendingWork from "@rookery/store/PendingWork"
import { PastLimitStore } from "@rookery/store/posts/audience/PastLimitStore"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import * as BacklogPace from "../outbox/BacklogPace.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import * as OutboxSweeper from "../outbox/OutboxSweeper.ts"

const postsPerStep = 100

/** At most 12,000 posts a minute. The change log keeps about 50,000 rows, and its readers must not fall behind. */
const pauseMillisPerPost = 5

export const start = Effect.fnUntraced(function*(runner: Pick<OutboxClaims, "outboxDue">) {
  const [store, levels] = [yield* PastLimitStore, yield* FeatureLevelStore]
  const pace = BacklogPace.make()
  const round = Effect.gen(function*() {
    // After a rollback, the work waits for the next upgrade.
    if (!(yield* levels.allEverywhere("audiences"))) return undefined
    const changed = yield* BacklogPace.run(pace, postsPerStep, store.step(postsPerStep))
    if (changed === undefined) return undefined
    OutboxSweeper.wake(runner)
    return Jobs.after(changed * pauseMillisPerPost)
  })
  yield* Jobs.singleton({
    name: "past-limits",
    everyMillis: 2_000,
    when: PendingWork.pastLimits,
    failure: "limiting past posts failed; trying again"
  }, round)
})
