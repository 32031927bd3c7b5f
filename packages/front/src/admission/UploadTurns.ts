/**
 * Reserves memory for uploads. Those that do not fit wait, and the account that has reserved least is next.
 */
import { Effect } from "effect"

export interface Claim {
  readonly account: bigint | undefined
  /** Undefined for an exempt address. */
  readonly address: string | undefined
  readonly bytes: number
}

export interface Reservation {
  /** Ends when the bytes are reserved. */
  readonly granted: Effect.Effect<void>
  /** Also ends the wait. It may be called again. */
  readonly release: () => void
  /** Whether somebody else waits for what it holds. */
  readonly isInTheWay: () => boolean
}

export interface Capacity {
  readonly bytes: number
  readonly bytesPerAddress: number
}

interface Place extends Claim {
  start: () => void
}

const add = <K>(sums: Map<K, number>, key: K, bytes: number): void => {
  const sum = (sums.get(key) ?? 0) + bytes
  if (sum === 0) sums.delete(key)
  else sums.set(key, sum)
}

/** The caller bounds how many claims wait, and for how long. One that is too large for any limit runs alone. */
export const make = (capacity: Capacity): (claim: Claim) => Reservation => {
  const waiting = new Set<Place>()
  const holding = new Set<Place>()
  const byAccount = new Map<Claim["account"], number>()
  const byAddress = new Map<Claim["address"], number>()
  let total = 0

  const hasRoom = (held: number | undefined, bytes: number, max: number): boolean => !held || held + bytes <= max
  const fitsAccount = ({ account, bytes }: Claim): boolean =>
    hasRoom(byAccount.get(account), bytes, capacity.bytesPerAddress / 2)
  const fitsAddress = ({ address, bytes }: Claim): boolean =>
    address === undefined || hasRoom(byAddress.get(address), bytes, capacity.bytesPerAddress)
  const fitsFront = ({ bytes }: Claim): boolean => hasRoom(total, bytes, capacity.bytes)
  const count = ({ account, address }: Claim, bytes: number): void => {
    total += bytes
    add(byAccount, account, bytes)
    add(byAddress, address, bytes)
  }

  const next = (): Place | undefined => {
    let best: Place | undefined
    for (const place of waiting) {
      if (!fitsFront(place) || !fitsAddress(place) || !fitsAccount(place)) continue
      if (best === undefined || (byAccount.get(place.account) ?? 0) < (byAccount.get(best.account) ?? 0)) best = place
    }
    return best
  }
  const advance = (): void => {
    for (let place = next(); place !== undefined; place = next()) {
      waiting.delete(place)
      holding.add(place)
      count(place, place.bytes)
      place.start()
    }
  }

  return (claim) => {
    const place: Place = { ...claim, start: () => {} }
    waiting.add(place)
    advance()
    return {
      granted: Effect.callback((resume) => {
        place.start = () => resume(Effect.void)
        if (holding.has(place)) place.start()
      }),
      release: () => {
        waiting.delete(place)
        if (!holding.delete(place)) return
        count(place, -place.bytes)
        // An account's other uploads go behind those of the rest.
        for (const other of [...waiting]) {
          if (other.account === place.account && waiting.delete(other)) waiting.add(other)
        }
        advance()
      },
      isInTheWay: () =>
        holding.has(place) &&
        [...waiting].some((other) => fitsAccount(other) && (fitsAddress(other) || other.address === place.address))
    }
  }
}
