/** Random faults of whole datacenters, drawn from the seed, and their repair. */
import type { Seeded } from "@rookery/testkit/internal/Seeded"
import { Effect } from "effect"
import { addCell } from "./AddCell.ts"
import { disrupting, type Fixture, replace } from "./Fixture.ts"

export const kinds = [
  "cut",
  "oneWay",
  "flap",
  "slow",
  "killRunner",
  "killFront",
  "stop",
  "restartNats",
  "wipeNats"
] as const
/** `addCell` happens once, so it is not among the random ones. */
export type Kind = (typeof kinds)[number] | "addCell"

const flaps = 8
const flapMillis = 150

const flap = ({ network }: Fixture, here: string, there: string) =>
  Effect.forEach(Array.from({ length: flaps }), () =>
    Effect.gen(function*() {
      network.cut(here, there)
      yield* Effect.sleep(flapMillis)
      network.heal(here, there)
      yield* Effect.sleep(flapMillis)
    }), { discard: true })

const slowness = { addedMillis: 500, lastsMillis: 3_000 }

/** Delays all links in both directions for a while. */
const slow = ({ latencyMillis, network }: Fixture) =>
  Effect.gen(function*() {
    network.setConditions({ latencyMillis: latencyMillis + slowness.addedMillis })
    yield* Effect.sleep(slowness.lastsMillis)
    network.setConditions({ latencyMillis })
  })

const awayMillis = 1_500

/** Stops a whole datacenter with its servers, and starts it again with its data. */
const stop = (fixture: Fixture, name: string) => {
  const datacenter = fixture.datacenter(name)
  return disrupting(
    fixture,
    name,
    Effect.andThen(datacenter.stop, Effect.andThen(Effect.sleep(awayMillis), datacenter.start()))
  )
}

const restartNats = (fixture: Fixture, name: string, isWiped: boolean) =>
  Effect.gen(function*() {
    const datacenter = fixture.datacenter(name)
    yield* datacenter.stopNats
    if (isWiped) yield* datacenter.wipeNats
    if (isWiped) fixture.streamLostAt.set(name, Date.now())
    yield* Effect.sleep(awayMillis)
    yield* datacenter.startNats
  })

/** Causes a fault and waits until it is complete. Links stay cut. */
export const inject = (fixture: Fixture, kind: Kind, random: Seeded): Effect.Effect<void, unknown> =>
  Effect.suspend((): Effect.Effect<void, unknown> => {
    const here = random.pick(fixture.names)
    const there = random.pick(fixture.names.filter((name) => name !== here))
    switch (kind) {
      case "cut":
      case "oneWay":
        return Effect.sync(() => fixture.network.cut(here, there, kind === "oneWay"))
      case "addCell":
        return addCell(fixture)
      case "flap":
        return flap(fixture, here, there)
      case "slow":
        return slow(fixture)
      case "killRunner":
        return replace(fixture, here, "runner", random)
      case "killFront":
        return disrupting(fixture, here, replace(fixture, here, "front", random))
      case "stop":
        return stop(fixture, here)
      case "restartNats":
      case "wipeNats":
        return restartNats(fixture, here, kind === "wipeNats")
    }
  })

export const healLinks = ({ names, network }: Fixture): void => {
  for (const one of names) for (const other of names) if (one !== other) network.heal(one, other)
}
