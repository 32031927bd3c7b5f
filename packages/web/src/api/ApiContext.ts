/** Gives components the API of the account in use. */
import { HttpActionDispatcherHookMastodon } from "masto/adapters/action/dispatcher-http-hook-mastodon.js"
import { HttpActionDispatcher } from "masto/adapters/action/dispatcher-http.js"
import { createActionProxy } from "masto/adapters/action/proxy.js"
import { HttpConfigImpl } from "masto/adapters/config/http-config.js"
import { HttpNativeImpl } from "masto/adapters/http/index.js"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"
import type { HttpRequestParams, HttpResponse } from "masto/interfaces/index.js"
import { createContext, useContext } from "react"
import type { Api } from "./Api.ts"
import { observe, requestMillisMax } from "./Requests.ts"

export const ApiContext = createContext<Api | undefined>(undefined)

/** Returns the API, with the token of the account in use. Without one, it reads what anybody may see. */
export const useApi = (): Api => useContext(ApiContext)!

class ObservedHttp extends HttpNativeImpl {
  override request<T>(params: HttpRequestParams): Promise<HttpResponse<T>> {
    return observe(params, super.request<T>(params))
  }
}

/** masto's `createRestAPIClient` has no hook for requests, so this puts the same parts together. */
const makeClient = (Http: typeof HttpNativeImpl, token: string | undefined, requestInit: RequestInit): Api => {
  const serializer = new SerializerNativeImpl()
  const options = { url: location.origin, requestInit, timeout: requestMillisMax, ...token && { accessToken: token } }
  const http = new Http(serializer, new HttpConfigImpl(options, serializer))
  const dispatcher = new HttpActionDispatcher(http, new HttpActionDispatcherHookMastodon(http))
  return createActionProxy<Api>(dispatcher, { context: ["api"] })
}

/** Makes an API client for this server. `token` is undefined if nobody is logged in. */
export const makeApi = (token: string | undefined, requestInit: RequestInit = {}): Api =>
  makeClient(ObservedHttp, token, requestInit)

/** Makes a client whose reads fail without a network, instead of getting the service worker's copies. */
export const makeApiWithoutCopies = (token: string | undefined): Api =>
  makeApi(token, { headers: { "cache-control": "no-cache" } })

/** Makes a client for thousands of writes in a row. They make nothing stale, so call `markStale` after the last. */
export const makeBulkApi = (token: string): Api => makeClient(HttpNativeImpl, token, {})
