/** Roles, sanctions, appeals and batches. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type * as AuthFeature from "../../auth/AuthFeature.ts"
import type { Feature } from "../../Feature.ts"
import * as AccountSearchRoutes from "../batches/AccountSearchRoutes.ts"
import * as BatchRoutes from "../batches/BatchRoutes.ts"
import * as AccountActionRoutes from "./AccountActionRoutes.ts"
import * as AccountListRoutes from "./AccountListRoutes.ts"
import * as AppealRoutes from "./AppealRoutes.ts"
import * as SanctionJson from "./SanctionJson.ts"
import * as StatusPageRoutes from "./StatusPageRoutes.ts"

export const make = (
  deps: Deps & AuthFeature.Shared,
  hasWebApp: boolean
): Effect.Effect<Feature, never, ModerationStore | RateLimits | SanctionStore | StaffStore> =>
  Effect.gen(function*() {
    const sanctions = yield* SanctionStore
    const needs = {
      ...deps,
      sanctions,
      moderation: yield* ModerationStore,
      rateLimits: yield* RateLimits,
      staff: yield* StaffStore
    }
    for (const kind of ["moderation_warning", "admin.appeal", "appeal.rejection", "sanction.lift"] as const) {
      deps.notificationSubjects.provide(kind, (ids) =>
        sanctions.byIds(ids).pipe(
          Effect.flatMap((found) => SanctionJson.list(deps, found, SanctionJson.warning)),
          Effect.map((warnings) => new Map(warnings.map((warning) => [BigInt(warning.id), warning])))
        ))
    }
    deps.notificationSubjects.provide(
      "role.change",
      (ids) =>
        Effect.map(needs.staff.rolesGivenBy(ids), (found) => new Map(found.map(({ id, role }) => [id, { role }])))
    )
    deps.notificationSubjects.provide(
      "owned_group.deletion",
      (ids) =>
        Effect.map(needs.staff.deletedBy(ids), (found) => new Map(found.map(({ id, username }) => [id, { username }])))
    )
    deps.notificationSubjects.provide(
      "account.return",
      (ids) =>
        Effect.map(
          needs.staff.backupsOf(ids),
          (found) => new Map(found.map(({ createdAt, id }) => [id, { created_at: createdAt }]))
        )
    )
    deps.notificationSubjects.provide(
      "account.rename",
      (ids) =>
        Effect.map(
          needs.staff.usernamesGivenBy(ids),
          (found) => new Map(found.map(({ id, username }) => [id, { username }]))
        )
    )
    return {
      routes: [
        ...AccountListRoutes.routes(needs),
        ...AccountActionRoutes.routes(needs),
        ...AccountSearchRoutes.routes(needs),
        ...BatchRoutes.routes(needs),
        ...AppealRoutes.routes(needs),
        ...StatusPageRoutes.routes(needs, hasWebApp)
      ]
    }
  })
