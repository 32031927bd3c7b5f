/** What the routes share with which an app moderates its own accounts. */
import * as Apps from "@rookery/domain/apps/Apps"
import type { App } from "@rookery/store/apps/AppStore"
import type { AppAudit } from "@rookery/store/moderation/ModerationStore"
import { Effect } from "effect"
import type { Answer } from "../../../http/Answer.ts"
import type { Answers } from "../../../http/Output.ts"
import { core, type DocOf, documented, type Request, type Route, route, token } from "../../../http/Route.ts"
import { reasonIn } from "../../moderation/AdminAccess.ts"
import { byServerKey } from "../AppAccess.ts"

/** It is `core`, like the routes of the staff. */
export const moderating = <A extends Answer = never, D extends Answers = never>(
  method: Route["method"],
  path: string,
  doc: DocOf<A, D>,
  handle: Parameters<typeof byServerKey<A>>[0]
): Route => documented(core(route(method, path, token(Apps.moderateScope), byServerKey(handle))), doc)

/** Returns who acts and why. The route names `decodeReason` as its `input`. */
export const actOf = Effect.fnUntraced(function*(request: Request, { id, name }: App) {
  const audit: AppAudit = { by: null, reason: yield* reasonIn(request), app: { id, name } }
  return audit
})
