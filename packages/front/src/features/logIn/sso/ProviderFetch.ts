/** The `fetch` for requests to the identity provider. The owner chooses the provider, so it may have a private address. */
import type * as Client from "openid-client"
import * as Exchange from "../../../outgoing/Exchange.ts"

/** Metadata, tokens and profiles have a few kilobytes. */
const bytesMax = 1024 * 1024

/** Fails as `fetch` does, since the library passes only those errors on unchanged. */
export const providerFetch: Client.CustomFetch = async (url, { body, headers, method, signal }) => {
  const request: Exchange.Request = {
    url,
    method: method as "GET" | "POST",
    headers,
    ...body instanceof URLSearchParams && { body: Buffer.from(body.toString()) },
    bytesMax
  }
  // Each of our configurations has a timeout, and so each request has a signal.
  const response = await Exchange.send(request, signal!).catch((cause: unknown) => {
    throw signal!.aborted ? signal!.reason : new TypeError("the request failed", { cause })
  })
  return new Response(response.body.length === 0 ? null : new Uint8Array(response.body), {
    status: response.status,
    headers: response.headers as Record<string, string>
  })
}
