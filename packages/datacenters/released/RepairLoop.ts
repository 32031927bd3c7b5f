/** `RepairLoop` for programs that were written against a release. */
import { Effect } from "effect"
import type { ApplyListener } from "../src/gossip/ApplyListener.ts"
import type { GossipContext } from "../src/gossip/GossipContext.ts"
import * as RepairLoop from "../src/gossip/RepairLoop.ts"

export * from "../src/gossip/RepairLoop.ts"

/** @public Without a store, nothing rules out a loss. So the scan never rests, and keeps no progress. */
export const start = (context: GossipContext, listener: ApplyListener) => {
  let reads = 0
  return RepairLoop.start(context, listener, {
    save: () => Effect.void,
    take: () => Effect.undefined,
    lossMarks: () => Effect.sync(() => String(reads++)),
    noteLoss: () => Effect.void
  })
}
