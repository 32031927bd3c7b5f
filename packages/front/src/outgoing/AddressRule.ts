/** Decides to which IP addresses the server may connect when a user has chosen the URL. It uses no network. */
import ipaddr from "ipaddr.js"
import { isIP } from "node:net"
import { isAmong } from "../http/ClientAddress.ts"

/** The only block from which public IPv6 addresses are assigned. */
const globalUnicast = ipaddr.IPv6.parseCIDR("2000::/3")
/** Addresses that stand for the IPv4 address in their last 32 bits: mapped ones, and those of NAT64. */
const aliases = ["::ffff:0:0/96", "64:ff9b::/96"].map((network) => ipaddr.IPv6.parseCIDR(network))
/** It looks public, but only virtual machines of Azure reach it, and get their configuration there. */
const azurePlatform = "168.63.129.16"

const isPublicIpv4 = (address: ipaddr.IPv4): boolean =>
  address.range() === "unicast" && address.toString() !== azurePlatform

/** A router with ISATAP passes such an address on to the IPv4 address in its last 32 bits. */
const isIsatap = ({ parts }: ipaddr.IPv6): boolean => (parts[4]! & 0xfcff) === 0 && parts[5] === 0x5efe

/**
 * Whether an address is a public unicast address. False for everything but the standard notations: `0177.0.0.1` means
 * different things to different programs. The host of a parsed URL is always in a standard notation.
 */
export const isPublic = (text: string): boolean => {
  const family = text.includes("%") ? 0 : isIP(text)
  if (family !== 6) return family === 4 && isPublicIpv4(ipaddr.IPv4.parse(text))
  // The URL parser writes all groups in hexadecimal. The library would read `::1.2.3.4` as `::ffff:1.2.3.4`.
  const address = ipaddr.IPv6.parse(new URL(`http://[${text}]`).hostname.slice(1, -1))
  if (aliases.some((network) => address.match(network))) {
    return isPublicIpv4(new ipaddr.IPv4(address.toByteArray().slice(12)))
  }
  return address.match(globalUnicast) && address.range() === "unicast" && !isIsatap(address)
}

/** Allows public addresses, and those in the operator's `networks`, such as `10.1.0.0/16`. */
export const allowing = (networks: ReadonlyArray<string>): (address: string) => boolean => {
  const isListed = isAmong(networks)
  return (address) => isPublic(address) || isListed(address)
}

/** Returns the host of a URL without the brackets around an IPv6 address. */
export const hostOf = ({ hostname }: URL): string => hostname.startsWith("[") ? hostname.slice(1, -1) : hostname

/** `usual` are the ports of the protocol. Others below 1024 belong to other protocols. */
export const allowsPort = (port: number, usual: ReadonlyArray<number>): boolean => port >= 1_024 || usual.includes(port)

/** Returns why a URL may not be requested, wherever its host is. */
export const problemOf = ({ password, port, protocol, username }: URL): string | undefined => {
  if (protocol !== "http:" && protocol !== "https:") return "only http and https are allowed"
  if (username !== "" || password !== "") return "a URL may not contain a username or password"
  return port === "" || allowsPort(Number(port), [80, 443]) ? undefined : `port ${port} is not allowed`
}
