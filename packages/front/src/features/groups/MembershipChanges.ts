/** Joining and leaving, so that the person's next read shows it also if another datacenter owns the group. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { Propagation } from "../../datacenters/Propagation.ts"
import * as Waiting from "../../datacenters/Waiting.ts"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"
import { membershipOf } from "./GroupAccess.ts"

type Needs = Pick<Deps, "blocksAndMutes" | "groups" | "hydration">

/** Call it after somebody has joined or left. */
export const changed = (deps: Needs, me: Account, group: AccountId): Effect.Effect<void> =>
  Effect.map(Propagation.use((others) => others.relation(me.id, group)), () => RelationChanges.between(deps, me, group))

/** The same after an invited person has joined. Until the group's datacenter has admitted them, it is a request here. */
export const accepted = (deps: Needs, me: Account, group: AccountId): Effect.Effect<void, StoreError> =>
  Effect.andThen(
    Waiting.until(Effect.map(membershipOf(deps, me, group), ({ state }) => state === "member")),
    changed(deps, me, group)
  )
