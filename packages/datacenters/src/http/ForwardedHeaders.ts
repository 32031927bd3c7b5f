/** Headers of forwarded requests and their answers. Headers that belong to a single connection are removed. */
import type { IncomingHttpHeaders, IncomingMessage, OutgoingHttpHeaders } from "node:http"

/** Header with the name of the datacenter that forwarded the request. Such a request is not forwarded a second time. */
export const forwardedBy = "x-rookery-forwarded-by"

const hopByHop = new Set([
  "connection",
  "keep-alive",
  "proxy-authenticate",
  "proxy-authorization",
  "proxy-connection",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade"
])

/**
 * Returns a function that tells whether a header belongs to a single connection: those above, and those that
 * `Connection` names.
 */
const isHopByHop = (connection: string | undefined): (name: string) => boolean => {
  if (connection === undefined) return (name) => hopByHop.has(name)
  const named = new Set(connection.toLowerCase().split(",").map((name) => name.trim()))
  return (name) => hopByHop.has(name) || named.has(name)
}

const skipped = new Set(["host", "expect", "x-forwarded-for", forwardedBy])

/**
 * Returns the headers of the forwarded request. `address` is the client's address. The other front uses it if it trusts
 * us as a proxy.
 */
export const ofRequest = (headers: IncomingHttpHeaders, address: string, by: string): OutgoingHttpHeaders => {
  const isOfConnection = isHopByHop(headers.connection)
  const forwarded: OutgoingHttpHeaders = {}
  for (const [name, value] of Object.entries(headers)) {
    if (!isOfConnection(name) && !skipped.has(name)) forwarded[name] = value
  }
  // A body of unknown length must be sent in chunks, whatever the method.
  if (headers["transfer-encoding"] !== undefined && headers["content-length"] === undefined) {
    forwarded["transfer-encoding"] = "chunked"
  }
  return { ...forwarded, "x-forwarded-for": address, [forwardedBy]: by }
}

/** Returns names and values in turn, as they arrived. Each cookie has its own header. */
export const ofAnswer = ({ headers, rawHeaders }: IncomingMessage): Array<string> => {
  const isOfConnection = isHopByHop(headers.connection)
  const forwarded: Array<string> = []
  for (let i = 0; i + 1 < rawHeaders.length; i += 2) {
    const name = rawHeaders[i]!.toLowerCase()
    if (!isOfConnection(name)) forwarded.push(name, rawHeaders[i + 1]!)
  }
  return forwarded
}
