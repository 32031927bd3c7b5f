/**
 * Estimates how many people share an address, from the accounts and invitations that this front has seen there. Their
 * pages and files carry no token, so limits for the address must grow with their number.
 */
import type { Allowance, LimitName } from "@rookery/domain/admission/RequestLimits"
import * as RateWindows from "@rookery/domain/structures/RateWindows"
import { keysMax } from "@rookery/store/admission/RateLimits"

/** Requests that an address may send to this front after it has reached a limit. */
export interface Extra {
  readonly isLeft: (address: string, isEntrance: boolean) => boolean
  /** Counts one request, if any is left. */
  readonly take: (address: string, isEntrance: boolean) => boolean
}

export interface Crowds {
  /** `who` is an account's number, or names an invitation for so many `people`. */
  readonly see: (address: string, who: number | string, people?: number) => void
  /** Undefined for a limit that does not grow. */
  readonly extraFor: (name: LimitName, allowance: Allowance) => Extra | undefined
}

/** Requests in a limit's window, for each person but the first, and for all together. */
const extras: Readonly<Partial<Record<LimitName, { readonly each: number; readonly max: number }>>> = {
  address: { each: 300, max: 60_000 },
  anonymous: { each: 30, max: 6_000 },
  "new-app": { each: 1, max: 100 }
}

/** People are remembered for one or two generations. One ends after this time, or with so many entries. */
const generationMillis = 24 * 3_600_000
const entriesMax = 20_000

interface Crowd {
  readonly seen: Set<number | string>
  people: number
}

export const make = (now: () => number = Date.now): Crowds => {
  let current = new Map<string, Crowd>()
  let previous = new Map<string, Crowd>()
  let entries = 0
  let endsAt = now() + generationMillis

  const age = (): void => {
    const time = now()
    if (time < endsAt && entries < entriesMax) return
    previous = time < endsAt + generationMillis ? current : new Map()
    current = new Map()
    entries = 0
    endsAt = time + generationMillis
  }
  const othersAt = (address: string): number => {
    age()
    return Math.max(1, current.get(address)?.people ?? 0, previous.get(address)?.people ?? 0) - 1
  }

  return {
    see: (address, who, people = 1) => {
      if (current.get(address)?.seen.has(who) === true) return
      age()
      const crowd = current.get(address) ?? { seen: new Set(), people: 0 }
      current.set(address, crowd)
      crowd.seen.add(who)
      crowd.people += people
      entries++
    },
    extraFor: (name, { windowSeconds }) => {
      if (extras[name] === undefined) return undefined
      const { each, max } = extras[name]
      const windows = RateWindows.make(windowSeconds * 1_000, keysMax, now)
      // At the start of a lecture, everybody opens the log-in page before anybody has logged in.
      const isLeft = (address: string, isEntrance: boolean): boolean =>
        (windows.peek(address)?.used ?? 0) <
        (isEntrance && name === "anonymous" ? max : Math.min(max, each * othersAt(address)))
      return { isLeft, take: (address, isEntrance) => isLeft(address, isEntrance) && ++windows.at(address).used > 0 }
    }
  }
}
