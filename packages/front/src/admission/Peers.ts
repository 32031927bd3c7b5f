/**
 * Counts the connections, requests and waiting bytes of each client address. All have limits, so that one address
 * cannot use up what everybody needs.
 */
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import type { IncomingMessage } from "node:http"
import type { Socket } from "node:net"
import { type Client, type ClientAddress, networkOf, unmapIpv4 } from "../http/ClientAddress.ts"
import type { FrontLimits } from "../Settings.ts"

export interface Peer extends Client {
  connections: number
  /** Active requests: from the arrival of the headers until the client has the whole answer. */
  requests: number
  /** Those of them that count for an account. */
  ofAccounts?: number
  /** Bytes of request bodies in memory. */
  bodyBytes: number
  /** Bytes of answers that the client has not read. */
  unreadBytes: number
}

export interface Peers {
  /** Counts a new connection until it closes. False when the address has too many, or opens them too fast. */
  readonly connect: (socket: Socket) => boolean
  /** Whether `connect` would refuse a connection from this address. Counts only refusals. */
  readonly refuses: (address: string) => boolean
  /**
   * Returns the sender and counts one more active request for it; call `end` afterwards. Behind a trusted proxy the
   * sender is the client.
   */
  readonly begin: (request: IncomingMessage) => Peer
  readonly end: (peer: Peer) => void
  /** Returns the sender without counting the request. */
  readonly of: (request: IncomingMessage) => Client
  /** Whether the request came on the client's own connection, and not through a trusted proxy. */
  readonly isDirect: (request: IncomingMessage) => boolean
  /** Whether the peer has more active requests or unread bytes than one address may have. */
  readonly isOverLimit: (peer: Peer) => boolean
  readonly size: () => number
}

export interface PeersOptions {
  readonly limits: FrontLimits
  readonly addressOf: ClientAddress
  /** Whether an address is a trusted proxy. Its connections are not limited, since they carry many clients. */
  readonly isProxy: (address: string) => boolean
  /** Whether the settings exempt an address from limits. */
  readonly isExempt: (address: string) => boolean
  /** Runs for a refused connection, at most once a minute. The client only sees a reset. */
  readonly onRefused?: (address: string) => void
}

/** Requests of accounts have a limit for each account, so with them a shared address may have this many times more. */
const withAccounts = 4

/** Maximum number of addresses whose new connections are counted at the same time. */
const addressesMax = 50_000

/**
 * An address is banned for `banMillis` when `refusalsMax` of its connections are refused within a second. Otherwise a
 * flood takes its whole allowance in a burst at the start of each window, and others wait behind it.
 */
export const flood = { refusalsMax: 1_000, banMillis: 30_000 }

/**
 * Property of a socket that holds its peer, which is faster than a look-up for each request. Sockets of proxies do not
 * have it.
 */
const peerKey = Symbol("peer")

export const make = ({ addressOf, isExempt, isProxy, limits, onRefused }: PeersOptions): Peers => {
  const requestsMax = withAccounts * limits.requestsPerAddressMax
  const peers = new Map<string, Peer>()
  const opened = RateWindows.make(limits.newConnectionsMillis, addressesMax)
  const refused = RateWindows.make(1_000, addressesMax)
  const banned = RateWindows.make(flood.banMillis, addressesMax)
  const reported = RateWindows.make(60_000, 1)

  /** Returns the peer of an address. A new one is stored only when it has a connection or a request. */
  const peerAt = (full: string): Peer => {
    const address = networkOf(full)
    return peers.get(address) ??
      { address, isLimited: !isExempt(full), connections: 0, requests: 0, ofAccounts: 0, bodyBytes: 0, unreadBytes: 0 }
  }
  const remember = (peer: Peer): void => {
    if (peer.connections === 0 && peer.requests === 0) peers.set(peer.address, peer)
  }
  const forgetIdle = (peer: Peer): void => {
    if (peer.connections === 0 && peer.requests === 0) peers.delete(peer.address)
  }
  const mayConnect = ({ address, connections, isLimited }: Peer): boolean => {
    if (!isLimited) return true
    if (banned.peek(address) !== undefined) return false
    if (connections < limits.connectionsPerAddressMax && opened.at(address).used < limits.newConnectionsPerAddressMax) {
      return true
    }
    if (reported.at("").used++ === 0) onRefused?.(address)
    if (++refused.at(address).used >= flood.refusalsMax) banned.at(address)
    return false
  }

  const of = (request: IncomingMessage): Peer =>
    (request.socket as { [peerKey]?: Peer })[peerKey] ?? peerAt(addressOf(request))

  return {
    of,
    refuses: (address) => !mayConnect(peerAt(unmapIpv4(address))) && !isProxy(unmapIpv4(address)),
    connect: (socket) => {
      const address = unmapIpv4(socket.remoteAddress ?? "")
      if (isProxy(address)) return true
      const peer = peerAt(address)
      if (!mayConnect(peer)) return false
      if (peer.isLimited) opened.at(peer.address).used++
      remember(peer)
      peer.connections++
      ;(socket as { [peerKey]?: Peer })[peerKey] = peer
      socket.once("close", () => {
        peer.connections--
        forgetIdle(peer)
      })
      return true
    },
    begin: (request) => {
      const peer = of(request)
      remember(peer)
      peer.requests++
      return peer
    },
    end: (peer) => {
      peer.requests--
      forgetIdle(peer)
    },
    isDirect: ({ socket }) => peerKey in socket,
    isOverLimit: (peer) =>
      peer.isLimited &&
      (peer.requests - (peer.ofAccounts ?? 0) > limits.requestsPerAddressMax ||
        peer.requests > requestsMax ||
        peer.unreadBytes > limits.unreadPerAddressBytesMax),
    size: () => peers.size
  }
}
