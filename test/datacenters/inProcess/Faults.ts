/** Random faults of datacenters and links, drawn from the seed, and their repair. */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Datacenter, Deployment } from "./Deployment.ts"

const pick = (deployment: Deployment, random: Seeded): readonly [Datacenter, Datacenter] => {
  const one = random.int(deployment.all.length)
  const other = (one + 1 + random.int(deployment.all.length - 1)) % deployment.all.length
  return [deployment.all[one]!, deployment.all[other]!]
}

const kinds = { cut: 4, oneWay: 3, flap: 2, away: 2, wipe: 1, restart: 1, stop: 1, heal: 5 }

/** Adds a random fault, or repairs everything. */
export const injectRandom = (deployment: Deployment, random: Seeded): Effect.Effect<string, unknown> =>
  Effect.suspend(() => {
    const [here, there] = pick(deployment, random)
    const { cut, heal, restart, wipe } = deployment.network
    const kind = random.weighted(kinds)
    switch (kind) {
      case "cut":
        cut(here.name, there.name)
        break
      case "oneWay":
        cut(here.name, there.name, true)
        break
      case "flap":
        return Effect.as(flap(() => cut(here.name, there.name), () => heal(here.name, there.name)), kind)
      case "away":
        here.linkFaults.away = true
        break
      case "wipe":
        return Effect.as(wipe(here.name), kind)
      case "restart":
        return Effect.as(restart(here.name), kind)
      case "stop":
        return Effect.as(here.stop, kind)
      case "heal":
        return Effect.as(healAll(deployment), kind)
    }
    return Effect.succeed(kind)
  })

const flap = (cut: () => void, heal: () => void) =>
  Effect.forEach(
    Array.from({ length: 6 }),
    () =>
      Effect.andThen(
        Effect.sync(cut),
        Effect.andThen(Effect.sleep("40 millis"), Effect.andThen(Effect.sync(heal), Effect.sleep("20 millis")))
      ),
    {
      discard: true
    }
  )

export const healAll = ({ all, network }: Deployment): Effect.Effect<void, unknown> =>
  Effect.suspend(() => {
    for (const one of all) {
      one.linkFaults.away = false
      for (const other of all) if (other !== one) network.heal(one.name, other.name)
    }
    return Effect.forEach(all, (datacenter) => datacenter.start, { discard: true })
  })
