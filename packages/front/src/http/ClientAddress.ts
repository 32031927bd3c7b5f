/** Finds the client's address: the peer of the connection, or the address that trusted proxies report. */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import ipaddr from "ipaddr.js"
import type { IncomingMessage } from "node:http"
import { BlockList, isIP } from "node:net"

/** The sender of requests, as its connection or a trusted proxy shows it. */
export interface Client {
  /** The IPv4 address or IPv6 /64 network ({@link networkOf}). */
  readonly address: string
  /** False for addresses that the settings exempt from limits. */
  readonly isLimited: boolean
}

export type ClientAddress = (request: IncomingMessage) => string

/** Maximum number of addresses that are read from `X-Forwarded-For`, from its end. */
const hopsMax = 16

const familyOf = (address: string): "ipv4" | "ipv6" => isIP(address) === 6 ? "ipv6" : "ipv4"

const listOf = (networks: ReadonlyArray<string>): BlockList => {
  const list = new BlockList()
  for (const network of networks) {
    const [address = "", bits] = network.split("/")
    if (bits === undefined) list.addAddress(address, familyOf(address))
    else list.addSubnet(address, Number(bits), familyOf(address))
  }
  return list
}

/** Returns `1.2.3.4` for `::ffff:1.2.3.4`, and other addresses unchanged. */
export const unmapIpv4 = (address: string): string =>
  address.startsWith("::ffff:") && address.includes(".") ? address.slice(7) : address

/** Some proxies, such as Azure's, write `1.2.3.4:5678` and `[2001:db8::1]:5678`. */
const withoutPort = (hop: string): string => {
  const found = /^(?:([0-9.]{7,15}):[0-9]{1,5}|\[([0-9A-Fa-f:.]{2,45})\](?::[0-9]{1,5})?)$/.exec(hop)
  return found?.[1] ?? found?.[2] ?? hop
}

/** Returns the last entries of `X-Forwarded-For`, the client first. They need not be addresses. */
export const hopsOf = (header: string | ReadonlyArray<string>): Array<string> =>
  String(header).split(",").slice(-hopsMax).map((hop) => unmapIpv4(withoutPort(hop.trim())))

const knownAddressesMax = 1_000

/**
 * Returns a function that tells whether an address belongs to `networks`. It remembers its answers. Node makes a native
 * object for each check, and collecting thousands of them pauses the process.
 */
export const isAmong = (networks: ReadonlyArray<string>): (address: string) => boolean => {
  if (networks.length === 0) return () => false
  const list = listOf(networks)
  const known = new Map<string, boolean>()
  return (address) => {
    let isListed = known.get(address)
    if (isListed !== undefined) return isListed
    isListed = isIP(address) !== 0 && list.check(address, familyOf(address))
    RecentKeys.put(known, address, isListed, knownAddressesMax)
    return isListed
  }
}

/**
 * Makes the function that finds a client's address. `trusted` lists addresses and networks (`10.0.0.0/8`) of our own
 * proxies. It reads the header from its end, since the client can write anything before the part that our proxies add.
 */
export const make = (trusted: ReadonlyArray<string>): ClientAddress => {
  const isProxy = isAmong(trusted)
  return (request) => {
    let address = unmapIpv4(request.socket.remoteAddress ?? "")
    const header = request.headers["x-forwarded-for"]
    if (header === undefined || !isProxy(address)) return address
    const hops = hopsOf(header)
    for (let hop = hops.pop(); hop !== undefined && isProxy(address); hop = hops.pop()) {
      if (isIP(hop) === 0) break
      address = hop
    }
    return address
  }
}

/**
 * Whether the sender may be a proxy that is missing in `TRUSTED_PROXIES`: it sends an `X-Forwarded-For` that we ignore.
 */
export const mayBeUntrustedProxy = ({ headers, socket }: IncomingMessage, { address }: Client): boolean =>
  headers["x-forwarded-for"] !== undefined && networkOf(unmapIpv4(socket.remoteAddress ?? "")) === address

/** Returns the network that one customer usually has: an IPv4 address, or the first 64 bits of an IPv6 address. */
export const networkOf = (address: string): string => {
  if (!address.includes(":") || isIP(address) !== 6) return address
  return ipaddr.IPv6.parse(address.split("%", 1)[0]!).parts.slice(0, 4).map((part) => part.toString(16)).join(":")
}
