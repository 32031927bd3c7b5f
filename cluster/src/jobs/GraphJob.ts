/** Computes influence and communities of all accounts, on one runner at a time. */
import type { Configuration } from "@rookery/config/Load"
import * as GraphJob from "@rookery/graph/jobs/GraphJob"
import type { GraphRunStore } from "@rookery/store/graph/GraphRunStore"
import { Layer } from "effect"
import type { Sharding } from "effect/cluster"
import * as Derive from "../programs/Derive.ts"

export const layer = (configuration: Configuration): Layer.Layer<never, never, GraphRunStore | Sharding.Sharding> =>
  Layer.effectDiscard(GraphJob.start(Derive.graphJob(configuration)))
