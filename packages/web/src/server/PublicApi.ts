/** The client API for the renderer. It reads the public API through a function of the server, without HTTP. */
import { MastoHttpError } from "masto"
import { HttpActionDispatcherHookMastodon } from "masto/adapters/action/dispatcher-http-hook-mastodon.js"
import { createActionProxy, HttpActionDispatcher } from "masto/adapters/action/index.js"
import { BaseHttp } from "masto/adapters/http/index.js"
import { SerializerNativeImpl } from "masto/adapters/serializers/index.js"
import type { HttpRequestParams, HttpResponse } from "masto/interfaces/index.js"
import type { Api, Entity } from "../api/Api.ts"
import { partialHeader } from "../api/Pages.ts"
import type { ReadPublic } from "./Renderer.ts"

class LocalHttp extends BaseHttp {
  readonly #read: ReadPublic
  readonly #serializer = new SerializerNativeImpl()

  constructor(read: ReadPublic) {
    super()
    this.#read = read
  }

  async request<T>({ path, search = "" }: HttpRequestParams): Promise<HttpResponse<T>> {
    const query = typeof search === "string" ? search : this.#serializer.serialize("querystring", search)
    const { body, isPartial, link, status } = await this.#read(query === "" ? path : `${path}?${query}`)
    const data = this.#serializer.deserialize("json", body)
    if (status !== 200) throw new MastoHttpError({ statusCode: status, message: (data as Entity<"Error">).error })
    const headers = new Headers(link === undefined ? {} : { link })
    if (isPartial === true) headers.set(partialHeader, "true")
    return { headers, data: data as T }
  }
}

export const makePublicApi = (read: ReadPublic): Api => {
  const http = new LocalHttp(read)
  return createActionProxy<Api>(new HttpActionDispatcher(http, new HttpActionDispatcherHookMastodon(http)), {
    context: ["api"]
  })
}
