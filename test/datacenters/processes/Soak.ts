/** Runs rounds on the same datacenters until the time is over. Each round has new people. The first adds a cell. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, type Scope } from "effect"
import * as Faults from "./Faults.ts"
import * as Fixture from "./Fixture.ts"
import * as Round from "./Round.ts"

export interface Soak {
  /** Folder for all data. */
  readonly folder: string
  readonly datacenters: number
  /** Seed of the first round. Each further round adds one. */
  readonly seed: number
  /** Returns the command that starts with the round of this seed. */
  readonly commandOf: (seed: number) => string
  readonly millis: number
  readonly say: (text: string) => void
}

const agreeMillis = 120_000
const faultsMax = 10
/** Prefix for people's names, so that each round has other names. */
const runOf = (n: number): string => `r${n}`

const faultsFrom = (random: Seeded.Seeded): ReadonlyArray<Faults.Kind> =>
  Array.from({ length: 3 + random.int(faultsMax - 2) }, () => random.pick(Faults.kinds))

export const soak = (
  { commandOf, datacenters, folder, millis, say, seed }: Soak
): Effect.Effect<void, unknown, Scope.Scope> =>
  Effect.gen(function*() {
    const until = Date.now() + millis
    const fixture = yield* Fixture.make(folder, { datacenters, runners: 2, fronts: 2 }, Seeded.make(seed))
    let n = 0
    for (; Date.now() < until; n++) {
      const added: ReadonlyArray<Faults.Kind> = fixture.names.length < datacenters ? ["addCell"] : []
      const faults = [...added, ...faultsFrom(Seeded.make(seed + n))]
      const report = yield* Round.run(fixture, {
        run: runOf(n),
        replay: { seed: seed + n, again: commandOf(seed + n) },
        faults,
        agreeMillis,
        say
      })
      const { agreedMillis, unknownOutcomes, operations, slowestMillis } = report
      say(
        `round ${n}: ${
          faults.join(" ")
        }; ${operations} operations, ${unknownOutcomes} unknown outcomes, answered within ${slowestMillis} ms; all agreed ${agreedMillis} ms after the repair`
      )
    }
    say(`${n} rounds, no promise violated`)
  })
