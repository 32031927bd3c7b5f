/** What goes with every change that people make to their ways to log in. The store queues its mail. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Logs from "@rookery/observe/Logs"
import type { Limiter, RateLimits } from "@rookery/store/admission/RateLimits"
import { Effect } from "effect"
import { type ApiError, tooMany } from "../../http/Errors.ts"
import type { Request } from "../../http/Route.ts"
import type { Joining } from "../signUp/Joining.ts"

export interface Needs {
  readonly joining: Joining
  readonly methodChanges: Limiter
}

/** Addresses may be unconfirmed, so somebody could flood a stranger with the mails. This leaves room for all passkeys. */
export const makeLimiter = (rateLimits: RateLimits["Service"]): Limiter =>
  rateLimits.limiter({ name: "changes of log-in methods", limit: 30, windowSeconds: 3_600 })

export const count = ({ methodChanges }: Needs, account: AccountId): Effect.Effect<void, ApiError> =>
  Effect.flatMap(
    methodChanges.take(String(account)),
    (usage) => usage.isAllowed ? Effect.void : Effect.fail(tooMany(usage.limit, usage.resetAt))
  )

/** Logs a change, and sends its mail now. */
export const announce = (
  { joining }: Needs,
  request: Request,
  account: AccountId,
  change: string
): Effect.Effect<void> =>
  Effect.logInfo(Logs.names.logInMethodChanged).pipe(
    Effect.annotateLogs({ account: String(account), address: request.address(), change }),
    Effect.andThen(Effect.sync(joining.sendMails))
  )
