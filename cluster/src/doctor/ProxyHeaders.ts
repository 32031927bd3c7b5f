/** Judges what a front says about the doctor's request. */
import type { Seen } from "@rookery/domain/instance/RoundTrip"
import { isIP } from "node:net"
import { failure, type Finding, ok, warning } from "./Check.ts"

/** The doctor claims this address in X-Forwarded-For, as a client could. It is reserved for documentation. */
export const forged = "192.0.2.1"

const setHeader = "let the proxy set X-Forwarded-For to the client's address"
const shared = "so all clients share the rate limits of one address"

/** No proxy has added an address. */
const withoutHeader = ({ client, forwardedFor, peer }: Seen, isDirect: boolean, isHttps: boolean): Finding => {
  if (isDirect) return ok(`no proxy; the front sees the client ${peer.address}`)
  if (client === forged) {
    return failure("the proxy passes on the X-Forwarded-For of clients, who can forge it", setHeader)
  }
  const message = `no X-Forwarded-For was added, and the front sees the client ${client}`
  // Without TLS there may be no proxy, but only a router that has changed the port.
  return isHttps || forwardedFor.length === 0
    ? failure(`${message}, ${shared}`, `${setHeader}, and add ${peer.address} to TRUSTED_PROXIES`)
    : warning(message, `if that is a proxy, ${setHeader}, and add it to TRUSTED_PROXIES`)
}

/** `localPort` is the doctor's end of the connection. */
export const judge = (seen: Seen, localPort: number | undefined, isHttps: boolean): Finding => {
  const { client, forwardedFor, forwardedProto, peer } = seen
  const [first] = forwardedFor.filter((hop) => hop !== forged)
  if (first === undefined) return withoutHeader(seen, !isHttps && peer.port === localPort, isHttps)
  const trust = (address: string) =>
    failure(`the proxy ${address} is not trusted, ${shared}`, `add ${address} to TRUSTED_PROXIES of the fronts`)
  if (!peer.isTrusted) return trust(peer.address)
  if (isIP(first) === 0) return failure(`X-Forwarded-For has "${first}", which is no IP address`, setHeader)
  // The front believes the forged entry only if this machine is a trusted proxy itself.
  if (client !== first && client !== forged) return trust(client)
  const protocol = forwardedProto?.split(",")[0]!.trim().toLowerCase()
  const message = `the trusted proxy ${peer.address} reports the client ${first}${protocol ? ` and ${protocol}` : ""}`
  return isHttps && protocol === "http"
    ? warning(message, "TLS ends before this proxy: use it between your proxies too, unless their network is private")
    : ok(message)
}
