/** Server keys and signed tokens in the OpenAPI document. */
import type { Operation } from "../../http/Route.ts"
import * as AppAccess from "./AppAccess.ts"
import { isGrantable } from "./Management.ts"
import { lifetimeSecondsMax } from "./SignedTokens.ts"

export const schemes = {
  serverKey: {
    type: "http",
    scheme: "bearer",
    description:
      "The server key of an app. To act for one of its accounts, add a colon and the app's id of the account. " +
      "A WebSocket protocol needs a tilde in place of the colon, and the id percent-encoded. " +
      "With the header `X-Rookery-External-Ids: true`, the app's accounts have its ids in `external_id`."
  },
  signedToken: {
    type: "http",
    scheme: "bearer",
    bearerFormat: "JWT",
    description: "A JWT that an app has signed with ES256. `kid` is the id of its signing key, `sub` the app's id of " +
      `the account, and \`aud\` this server's URL. \`exp\` is at most ${lifetimeSecondsMax} seconds after \`iat\`.`
  }
}

/** Returns the kinds of token that an operation takes. */
export const schemesFor = (operation: Operation): ReadonlyArray<keyof typeof schemes | "oauth"> => {
  const { access, pattern } = operation
  if (pattern.startsWith(AppAccess.serverPath)) return ["serverKey"]
  const isForApps = !AppAccess.isClosed(operation) && access.kind !== "open" && isGrantable(access.scope ?? "")
  return isForApps ? ["oauth", "serverKey", "signedToken"] : ["oauth"]
}
