/** Holds that a runner which stops leaves the progress of repair to the next one. */
import { assert, inject, it } from "@effect/vitest"
import * as ScanStore from "@rookery/datacenters/gossip/ScanStore"
import * as Jobs from "@rookery/observe/Jobs"
import { Effect } from "effect"
import * as Deployment from "./inProcess/Deployment.ts"
import { query } from "./inProcess/People.ts"
import { until } from "./People.ts"

it.live("a restart keeps the progress of repair, and a noted loss starts a full scan", () => {
  let rounds = 0
  const aroundRounds = (name, round) =>
    name === "repair-recent:west" ? Effect.tap(round, Effect.sync(() => rounds++)) : round
  return Effect.gen(function*() {
    const { all: [east] } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters: 2 })
    const withStore = (use) => east.command(() => Effect.flatMap(ScanStore.make, use))
    const runAndStop = Effect.gen(function*() {
      yield* east.start
      const levels = query(
        east,
        "SELECT FROM gossip_datacenters JOIN datacenter_levels USING (number) WHERE NOT own"
      )
      yield* until("the west's level", levels, (rows) => rows.length > 0)
      rounds = 0
      yield* until("rounds of the scan", Effect.sync(() => rounds), (count) => count >= 4)
      yield* east.stop
      return yield* withStore((store) => store.take(1))
    })

    // A scan that has ended keeps its last step.
    const farStep = 1_000_000
    const ended = (progress) => ({ ...progress, step: farStep, unsettled: [], isLossSuspected: false })
    const first = yield* runAndStop
    yield* withStore((store) => store.save(1, ended(first)))
    const second = yield* runAndStop
    assert.strictEqual(second.step, farStep)
    assert.isAbove(second.recentTick, first.recentTick)

    yield* withStore((store) => Effect.andThen(store.save(1, ended(second)), store.noteLoss()))
    assert.isBelow((yield* runAndStop).step, farStep)
  }).pipe(Effect.provideService(Jobs.AroundRounds, aroundRounds))
}, 240_000)
