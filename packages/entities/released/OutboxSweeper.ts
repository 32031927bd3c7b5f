/** `OutboxSweeper` for programs that were written against a release. */
import * as Live from "../src/outbox/OutboxSweeper.ts"
import * as LateDeletions from "./LateDeletions.ts"

export * from "../src/outbox/OutboxSweeper.ts"

/** @public */
export const start = (runner: LateDeletions.Optional<Parameters<typeof Live.start>[0]>) =>
  Live.start(LateDeletions.supply(runner))
