/**
 * Keeps networks with the block `no_access` out. Owners get through, so that no admin can lock them out: by their token
 * or their browser's log-in, and the pages that give them one stay open.
 */
import * as Batcher from "@rookery/protocol/Batcher"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, FiberSet, type Scope } from "effect"
import type { IncomingMessage } from "node:http"
import type { Deps } from "../../Deps.ts"
import { tokenOf } from "../../http/Authorize.ts"
import * as ClientAddress from "../../http/ClientAddress.ts"
import * as Fields from "../../http/input/Fields.ts"
import * as AuthorizePages from "../auth/AuthorizePages.ts"
import * as Secrets from "../auth/Secrets.ts"
import { logInPath } from "../logIn/AccountPages.ts"
import * as BrowserSession from "../logIn/BrowserSession.ts"
import * as Paths from "../logIn/Paths.ts"
import type * as Joining from "./Joining.ts"

export interface NetworkAccess {
  /** Whether a request comes from a network without access. */
  readonly isDenied: (request: IncomingMessage) => boolean
  /** Whether such a request is answered all the same. */
  readonly isExcepted: (request: IncomingMessage) => Promise<boolean>
}

/** A load balancer must not take a front out of service because somebody blocked its network. */
const probes = new Set(["/health", "/ready"])

/** These check no password but an owner's for such a network (logIn/passwords/LogIn.ts). */
const logInPaths = new Set([
  logInPath,
  AuthorizePages.path,
  "/oauth/token",
  Paths.proceed,
  Paths.passkey,
  Paths.sso,
  Paths.ssoCallback
])

/** However many requests the blocked networks send, they cause one query at a time, of this many secrets. */
const secretsAtOnce = 256
const waitingMax = 4_096

export const make = (
  deps: Pick<Deps, "settings"> & { readonly joining: Joining.Joining }
): Effect.Effect<NetworkAccess, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { networks, store } = deps.joining
    const addressOf = ClientAddress.make(deps.settings.trustedProxies ?? [])
    const run = yield* FiberSet.makeRuntimePromise()
    const ofOwner = yield* Batcher.make<string, boolean, StoreError>({
      inFlightMax: 1,
      batchMax: secretsAtOnce,
      limit: { waitingMax, full: () => new StoreError({ operation: "owners", cause: new Error("too many wait") }) },
      send: (hashes) => Effect.map(store.ipBlocks.ofOwners(hashes), (found) => hashes.map((hash) => found.has(hash)))
    })
    return {
      isDenied: (request) =>
        networks.current().deniesAccess && deps.joining.hasNoAccess(addressOf(request)) &&
        !probes.has(request.url ?? ""),
      isExcepted: async ({ headers, url = "" }) => {
        // Node must be told at once whether a request becomes a WebSocket.
        if (headers.upgrade?.toLowerCase() === "websocket") return false
        if (logInPaths.has(url.split("?", 1)[0]!)) return true
        const secret = tokenOf(headers, Fields.empty) ?? BrowserSession.secretIn(headers)
        // The block holds while the database cannot say whose secret this is.
        return secret !== undefined && await run(ofOwner.request(Secrets.digest(secret))).catch(() => false)
      }
    }
  })
