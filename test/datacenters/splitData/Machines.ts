/** The account machines of a first cell that is split later. A test chooses the half of each new account. */
import { Effect } from "effect"

const [stays, leaves] = [50, 60]

export const make = () => {
  let isSplit = false
  // New accounts get the only item of the list. Both numbers count as account machines for posts and secrets.
  const ofWhole = Object.assign([stays], { includes: (machine: number) => machine === stays || machine === leaves })
  return {
    /** The option `accountMachines` of a deployment. */
    of: (datacenter: number): ReadonlyArray<number> => [isSplit ? [stays] : ofWhole, [], [leaves]][datacenter]!,
    choose: (isForNewHalf: boolean) => void (ofWhole[0] = isForNewHalf ? leaves : stays),
    placing: <A, E>(isForNewHalf: boolean, effect: Effect.Effect<A, E>) =>
      Effect.suspend(() => (ofWhole[0] = isForNewHalf ? leaves : stays, effect)),
    /** Returns the machines of the new half. */
    handOver: () => (isSplit = true, [leaves])
  }
}
