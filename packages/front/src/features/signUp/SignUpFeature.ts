/** Approval, invitations, e-mail addresses and blocks. The sign-up itself is in auth/SignUpRoutes.ts. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { StaffStore } from "@rookery/store/sanctions/StaffStore"
import { Effect } from "effect"
import type { IncomingMessage } from "node:http"
import type { Deps } from "../../Deps.ts"
import * as ClientAddress from "../../http/ClientAddress.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import * as AddressChanges from "./AddressChanges.ts"
import * as AddressRoutes from "./AddressRoutes.ts"
import * as ApprovalRoutes from "./ApprovalRoutes.ts"
import * as BlockRoutes from "./BlockRoutes.ts"
import * as InvitationRoutes from "./InvitationRoutes.ts"
import * as StatusRoutes from "./StatusRoutes.ts"

/** Whether a request comes from a network without access. */
export type IsDenied = (request: IncomingMessage) => boolean

/** A load balancer must not take a front out of service because somebody blocked its network. */
const probes = new Set(["/health", "/ready"])

/** Addresses that the operator exempts from limits always have access. That is the way back in after a mistake. */
const makeIsDenied = ({ joining: { networks }, settings }: Deps & AuthFeature.Shared): IsDenied => {
  const addressOf = ClientAddress.make(settings.trustedProxies ?? [])
  const isExempt = ClientAddress.isAmong(settings.exemptAddresses ?? [])
  return (request) => {
    const blocked = networks.current()
    if (!blocked.deniesAccess) return false
    const address = addressOf(request)
    return blocked.severityOf(address) === "no_access" && !isExempt(address) && !probes.has(request.url ?? "")
  }
}

export const make = (
  deps: Deps & AuthFeature.Shared,
  hasWebApp: boolean
): Effect.Effect<Feature & { readonly isDenied: IsDenied }, never, RateLimits | StaffStore> =>
  Effect.gen(function*() {
    const needs = { ...deps, rateLimits: yield* RateLimits, staff: yield* StaffStore }
    const change = AddressChanges.make(needs)
    return {
      routes: [
        ...AddressRoutes.routes(needs, change),
        ...StatusRoutes.routes(needs, change, hasWebApp),
        ...InvitationRoutes.routes(needs, hasWebApp),
        ...ApprovalRoutes.routes(needs),
        ...BlockRoutes.routes(needs)
      ],
      isDenied: makeIsDenied(deps)
    }
  })
