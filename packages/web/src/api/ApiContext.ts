/** Gives components the API of the account in use. */
import { createRestAPIClient } from "masto"
import { createContext, useContext } from "react"
import type { Api } from "./Api.ts"

export const ApiContext = createContext<Api | undefined>(undefined)

/** Returns the API, with the token of the account in use. Without one, it reads what anybody may see. */
export const useApi = (): Api => useContext(ApiContext)!

export const requestMillisMax = 20_000

/** Makes an API client for this server. `token` is undefined if nobody is logged in. */
export const makeApi = (token: string | undefined, requestInit: RequestInit = {}): Api =>
  createRestAPIClient({
    url: location.origin,
    requestInit,
    timeout: requestMillisMax,
    ...(token === undefined ? {} : { accessToken: token })
  }) as Api

/** Makes a client whose reads fail without a network, instead of getting the service worker's copies. */
export const makeApiWithoutCopies = (token: string | undefined): Api =>
  makeApi(token, { headers: { "cache-control": "no-cache" } })
