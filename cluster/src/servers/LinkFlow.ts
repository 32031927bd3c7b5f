/**
 * One direction of a proxied connection. A lost packet looks as it does over TCP: the application loses no data, but
 * everything after the packet waits until it is sent again.
 */
import type { Socket } from "node:net"

/** One direction between two datacenters. It can change while connections are open. */
export interface LinkDirection {
  /** One way, in milliseconds. */
  latencyMillis: number
  /** Probability for each packet, 0…1. */
  loss: number
  isCut: boolean
  /** {@link change} calls them after every change. */
  readonly listeners: Set<() => void>
}

export const makeDirection = (latencyMillis: number, loss: number): LinkDirection => ({
  latencyMillis,
  loss,
  isCut: false,
  listeners: new Set()
})

export const change = (
  direction: LinkDirection,
  what: Partial<Pick<LinkDirection, "latencyMillis" | "loss" | "isCut">>
): void => {
  Object.assign(direction, what)
  for (const listener of direction.listeners) listener()
}

/** Bytes in a packet, and bytes that may be in flight before the sender must wait. */
const packetBytes = 1_448
const windowBytes = 4 * 1_024 * 1_024
/**
 * Bytes that a sender sends without any acknowledgement if the way back is cut. This is the usual initial window of
 * TCP.
 */
const unheardBytesMax = 10 * packetBytes
/**
 * Milliseconds. Linux waits at least the first one longer than the round trip before it resends, and at most the second
 * one between two resends.
 */
const repeatMillisMin = 200
const repeatMillisMax = 120_000

/** After this many later packets, the receiver asks for a lost packet again, which takes one round trip. */
const duplicatesForRepeat = 3

/** Milliseconds by which lost packets delay a chunk. */
export const stallOf = (
  bytes: number,
  direction: Pick<LinkDirection, "latencyMillis" | "loss">,
  random: () => number
): number => {
  if (direction.loss <= 0) return 0
  const packets = Math.max(1, Math.ceil(bytes / packetBytes))
  const roundTrip = 2 * direction.latencyMillis
  let stall = 0
  for (let packet = 0; packet < packets; packet++) {
    if (random() >= direction.loss) continue
    if (packets - packet > duplicatesForRepeat) stall += roundTrip
    else stall += repeatStall(roundTrip, direction.loss, random)
  }
  return stall
}

/** The wait doubles each time a resent packet is lost too. */
const repeatStall = (roundTrip: number, loss: number, random: () => number): number => {
  let wait = roundTrip + repeatMillisMin
  let stall = wait
  while (random() < loss && stall < repeatMillisMax) {
    wait *= 2
    stall += wait
  }
  return Math.min(stall, repeatMillisMax)
}

/** A part of the stream in flight. `data` is undefined at the end of the stream. */
interface Piece {
  readonly data: Buffer | undefined
  readonly due: number
}

/**
 * Copies data from `from` to `to` with the conditions of `direction`. `back` carries the acknowledgements. Returns a
 * function that stops it.
 */
export const pump = (
  from: Socket,
  to: Socket,
  direction: LinkDirection,
  back: LinkDirection,
  random: () => number
): () => void => {
  const pieces: Array<Piece> = []
  let bytes = 0
  let unheard = 0
  let lastDue = 0
  let timer: NodeJS.Timeout | undefined

  const take = (data: Buffer | undefined) => {
    const now = performance.now()
    const stall = data === undefined ? 0 : stallOf(data.length, direction, random)
    // Keeps the order: everything after a resent packet waits for it.
    lastDue = Math.max(lastDue, now + direction.latencyMillis) + stall
    pieces.push({ data, due: lastDue })
    bytes += data?.length ?? 0
    if (bytes > windowBytes) from.pause()
    deliver()
  }
  /** If the way back is cut, acknowledgements are lost, and only the initial window passes. */
  const mayPass = (): boolean => !direction.isCut && (!back.isCut || unheard < unheardBytesMax)
  const deliver = () => {
    clearTimeout(timer)
    if (!back.isCut) unheard = 0
    while (pieces.length > 0 && mayPass()) {
      const wait = pieces[0]!.due - performance.now()
      if (wait > 0) {
        timer = setTimeout(deliver, wait)
        return
      }
      hand(pieces.shift()!)
    }
  }
  const hand = ({ data }: Piece) => {
    if (data === undefined) return void to.end()
    bytes -= data.length
    if (back.isCut) unheard += data.length
    if (to.write(data)) resume()
  }
  const resume = () => {
    if (bytes <= windowBytes && to.writableLength < windowBytes) from.resume()
  }
  from.on("data", take).once("end", () => take(undefined))
  to.on("drain", resume)
  direction.listeners.add(deliver)
  back.listeners.add(deliver)
  return () => {
    clearTimeout(timer)
    to.off("drain", resume)
    direction.listeners.delete(deliver)
    back.listeners.delete(deliver)
  }
}
