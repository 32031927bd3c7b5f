/** Which routes take server keys and signed tokens. */
import type { App } from "@rookery/store/apps/AppStore"
import { Effect } from "effect"
import type { Answer } from "../../http/Answer.ts"
import { forbidden } from "../../http/Errors.ts"
import type { Answering, Handler, Operation, Request, Route } from "../../http/Route.ts"

/** The routes with which an app manages its accounts, groups and posts begin with this. They take only a server key. */
export const serverPath = "/api/x/app/"
export const accountsPath = `${serverPath}accounts`
export const groupsPath = `${serverPath}groups`
export const statusesPath = `${serverPath}statuses`

const needsServerKey = forbidden("This needs a server key, without the id of an account after it")

export const byServerKey =
  <A extends Answer>(handle: (request: Request, app: App) => Answering<A>): Handler<A> => (request) => {
    const { account, key } = request.identity!
    return key === undefined || account !== undefined ? Effect.fail(needsServerKey) : handle(request, key.app)
  }

/** These manage or give access to the server. Through them, an app could get access that outlives its key. */
const closedPaths = ["/api/v1/emails", "/api/x/account", "/api/x/invitations", "/log-in", "/log-out"]

export const isClosed = ({ method, pattern }: Pick<Operation, "method" | "pattern">): boolean =>
  (method === "POST" && pattern === "/api/v1/accounts") ||
  closedPaths.some((path) => pattern === path || pattern.startsWith(`${path}/`))

const refusal = Effect.fail(forbidden("A server key or a signed token cannot manage log-ins, sign-ups or invitations"))

export const guard = (routes: ReadonlyArray<Route>): ReadonlyArray<Route> =>
  routes.map((route) =>
    isClosed(route)
      ? { ...route, handle: (request) => request.identity?.key === undefined ? route.handle(request) : refusal }
      : route
  )
