/** Port: what other datacenters count for their accounts. */
import type { Counts, Question } from "@rookery/domain/insights/Insights"
import { Effect } from "effect"
import type { ApiError } from "../../http/Errors.ts"

/** Fails if a datacenter does not answer, since a chart without its people would mislead. */
export type RemoteCounts = (question: Question) => Effect.Effect<ReadonlyArray<Counts>, ApiError>

/** For a single datacenter. */
export const none: RemoteCounts = () => Effect.succeed([])
