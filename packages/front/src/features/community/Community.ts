/**
 * Keeps in memory what the server says about itself. Other features read it through the front's settings, so it loads
 * before them.
 */
import type { Rule } from "@rookery/domain/community/Rules"
import { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect } from "effect"
import type { Watched, WatchedTables } from "../../cache/WatchedTables.ts"
import type { FrontSettings } from "../../Settings.ts"

export interface Community {
  readonly rules: Watched<ReadonlyArray<Rule>>
  /** What it adds to the front's settings. */
  readonly settings: Pick<FrontSettings, "rules">
}

export const load = (tables: WatchedTables): Effect.Effect<Community, never, RuleStore> =>
  Effect.gen(function*() {
    const rules = yield* tables.watch(["rules"], (yield* RuleStore).all)
    return { rules, settings: { rules: rules.current } }
  })
