/** Random faults of whole datacenters, drawn from the seed, and their repair. */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { addCell } from "./AddCell.ts"
import { disrupting, type Fixture, membersOf, replace } from "./Fixture.ts"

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
/** Faults that end by themselves, and leave all fronts running. */
export const historyKinds = ["isolate", "longCut", "flap", "freezeRunner"] as const
/** `addCell` happens once, so it is not among the random ones. */
export type Kind = (typeof kinds)[number] | (typeof historyKinds)[number] | "addCell"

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

/** Long enough for links to count as down, and for shard locks to expire. */
const outageMillis = 12_000
/** Lets replication catch up, so that two outages do not add up to more than I1 allows. */
const catchUpMillis = 5_000

const cutAndHeal = Effect.fnUntraced(function*(fixture: Fixture, here: string, others: ReadonlyArray<string>) {
  for (const there of others) fixture.network.cut(here, there)
  yield* Effect.sleep(outageMillis)
  healLinks(fixture)
  yield* Effect.sleep(catchUpMillis)
})

const freezeRunner = Effect.fnUntraced(function*(fixture: Fixture, name: string, random: Seeded) {
  const runner = random.pick(membersOf(fixture.datacenter(name), "runner"))
  yield* runner.kill("SIGSTOP")
  yield* Effect.delay(runner.kill("SIGCONT"), outageMillis)
  yield* Effect.sleep(catchUpMillis)
})

/** Causes a fault and waits until it is complete. After `cut` and `oneWay`, the link stays cut. */
export const inject = (fixture: Fixture, kind: Kind, random: Seeded): Effect.Effect<void, unknown> =>
  Effect.suspend((): Effect.Effect<void, unknown> => {
    const here = random.pick(fixture.names)
    const there = random.pick(fixture.names.filter((name) => name !== here))
    switch (kind) {
      case "cut":
      case "oneWay":
        return Effect.sync(() => fixture.network.cut(here, there, kind === "oneWay"))
      case "isolate":
        return cutAndHeal(fixture, here, fixture.names.filter((name) => name !== here))
      case "longCut":
        return cutAndHeal(fixture, here, [there])
      case "freezeRunner":
        return freezeRunner(fixture, here, random)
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
