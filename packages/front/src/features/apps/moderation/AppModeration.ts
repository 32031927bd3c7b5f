/** What the routes share with which an app moderates its own accounts. */
import * as Apps from "@rookery/domain/apps/Apps"
import type { App } from "@rookery/store/apps/AppStore"
import type { AppAudit } from "@rookery/store/moderation/ModerationStore"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import type { Answer } from "../../../http/Answer.ts"
import { invalid } from "../../../http/Errors.ts"
import type { Answers } from "../../../http/Output.ts"
import { core, type DocOf, documented, type Request, type Route, route, token } from "../../../http/Route.ts"
import { reasonIn } from "../../moderation/AdminAccess.ts"
import { byServerKey } from "../AppAccess.ts"

export interface Needs {
  readonly levels: FeatureLevelStore["Service"]
}

/** It is `core`, like the routes of the staff. */
export const moderating = <A extends Answer = never, D extends Answers = never>(
  method: Route["method"],
  path: string,
  doc: DocOf<A, D>,
  handle: Parameters<typeof byServerKey<A>>[0]
): Route => documented(core(route(method, path, token(Apps.moderateScope), byServerKey(handle))), doc)

const notUpgraded = invalid("An app can moderate once every process and datacenter runs Rookery 0.11 or later")

/** Returns who acts and why. The route names `decodeReason` as its `input`. */
export const actOf = Effect.fnUntraced(function*({ levels }: Needs, request: Request, { id, name }: App) {
  if (!(yield* levels.allEverywhere("appModeration"))) return yield* Effect.fail(notUpgraded)
  const audit: AppAudit = { by: null, reason: yield* reasonIn(request), app: { id, name } }
  return audit
})
