/** The sender's part of the rule: it names its positions with the changes that depend on them. */
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Positions } from "../messages/Positions.ts"
import { dependsOnRestrictions, type ReplicatedChange } from "../messages/ReplicatedChange.ts"
import type { Linked } from "../Topology.ts"

/** Call it after reading the changes, so that the positions cover every restriction that was committed before them. */
export const forChanges = (
  { restrictions }: Linked,
  changes: ReadonlyArray<ReplicatedChange>
): Effect.Effect<Positions | undefined, StoreError> =>
  restrictions !== undefined && changes.some(dependsOnRestrictions) ? restrictions.own : Effect.undefined
