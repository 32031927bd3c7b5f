/** Measures the home timelines of the other cells while the last cell is frozen. */
import type * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect } from "effect"
import type { Person } from "../cells/Population.ts"
import type { Layout } from "./Layouts.ts"
import * as Visits from "./Visits.ts"

/** Times are the 90th percentile, in milliseconds. */
export interface Freeze {
  readonly usual: number
  /** From the third second on. */
  readonly frozen: number
  readonly frozenMax: number
  readonly partialShare: number
}

const readsPerSecond = 10
const seconds = 15
const detectionMillis = 2_000

const p90 = (samples: ReadonlyArray<Visits.Sample>): number =>
  samples.map(({ millis }) => millis).sort((a, b) => a - b)[Math.floor(0.9 * samples.length)]!

export const measure = Effect.fnUntraced(
  function*(layout: Layout, people: ReadonlyArray<Person>, random: Seeded.Seeded) {
    const silent = layout.cells.at(-1)!
    const others = people.filter(({ cell }) => cell !== silent)
    const readHome = (i: number) => {
      const person = random.pick(others)
      const read = Effect.delay(Visits.request(person.cell.port, person, "timelines/home"), 1_000 * i / readsPerSecond)
      return Effect.map(read, ({ sample }) => sample)
    }
    const readHomes = () => Effect.all(Arrays.makeBy(seconds * readsPerSecond, readHome), { concurrency: "unbounded" })
    const signal = (name: NodeJS.Signals) => Effect.forEach(silent.processes, ({ kill }) => kill(name))

    const usual = yield* readHomes()
    const frozenAt = performance.now()
    const during = yield* Effect.acquireUseRelease(signal("SIGSTOP"), readHomes, () => signal("SIGCONT"))
    const frozen = during.filter(({ startedAt }) => startedAt >= frozenAt + detectionMillis)
    return {
      usual: p90(usual),
      frozen: p90(frozen),
      frozenMax: Math.max(...frozen.map(({ millis }) => millis)),
      partialShare: frozen.filter(({ isPartial }) => isPartial).length / frozen.length
    } satisfies Freeze
  }
)
