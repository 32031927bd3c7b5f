/** Counts for the staff's charts. They cover the accounts of this datacenter, and their posts. */
import type { Counts, Question } from "@rookery/domain/insights/Insights"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export class InsightStore extends Context.Service<InsightStore, {
  /**
   * Daily counts also have the bucket `total`. `members` and `space` (bytes) have only that: the members at the end of
   * the time, and the size of the database now. Cohorts have a bucket `JOINED` for the size of each, and `JOINED
   * PERIOD` for those of them who were active in a period.
   */
  readonly count: (question: Question) => Effect.Effect<Counts, StoreError>
  readonly postgresVersion: Effect.Effect<string, StoreError>
}>()("rookery/store/InsightStore") {}
