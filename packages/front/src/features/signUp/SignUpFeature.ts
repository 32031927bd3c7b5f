/** Approval, invitations, e-mail addresses and blocks. The sign-up itself is in SignUpRoutes.ts. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import * as AddressChanges from "./AddressChanges.ts"
import * as AddressRoutes from "./AddressRoutes.ts"
import * as ApprovalRoutes from "./ApprovalRoutes.ts"
import * as BlockRoutes from "./BlockRoutes.ts"
import * as Cells from "./Cells.ts"
import * as HoldRoutes from "./HoldRoutes.ts"
import * as InvitationRoutes from "./invitations/InvitationRoutes.ts"
import * as PersonalInvitationRoutes from "./invitations/PersonalInvitationRoutes.ts"
import * as MemberHelpRoutes from "./MemberHelpRoutes.ts"
import * as NetworkAccess from "./NetworkAccess.ts"
import * as RefusalHistory from "./RefusalHistory.ts"
import * as StatusRoutes from "./StatusRoutes.ts"

export const make = (
  deps: Deps & AuthFeature.Shared,
  hasWebApp: boolean
): Effect.Effect<
  Feature & { readonly networkAccess: NetworkAccess.NetworkAccess },
  never,
  RateLimits | Scope.Scope | StaffStore
> =>
  Effect.gen(function*() {
    const needs = { ...deps, rateLimits: yield* RateLimits, staff: yield* StaffStore }
    yield* Cells.serve(deps)
    const domainBlocks = yield* RefusalHistory.widen(deps.joining.store.emailBlocks.domains)
    const change = AddressChanges.make(needs)
    return {
      routes: [
        ...AddressRoutes.routes(needs, change),
        ...StatusRoutes.routes(needs, change, hasWebApp),
        ...InvitationRoutes.routes(needs, hasWebApp),
        ...PersonalInvitationRoutes.routes(needs),
        ...yield* MemberHelpRoutes.make(needs),
        ...ApprovalRoutes.routes(needs),
        ...HoldRoutes.routes(needs),
        ...BlockRoutes.routes(needs, domainBlocks)
      ],
      networkAccess: yield* NetworkAccess.make(deps)
    }
  })
