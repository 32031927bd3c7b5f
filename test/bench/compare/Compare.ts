/** Compares the CPU time of a request or delivery between this checkout and another one, in alternating runs. */
import { run } from "@rookery/scripts/testing/ChildProgram"
import { Effect } from "effect"
import { readdir, readFile } from "node:fs/promises"
import { join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, type Costs, whole } from "../harness/Bench.ts"
import { format } from "../harness/Table.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { compareReport, type Pair, totalOf } from "./Report.ts"

const own = fileURLToPath(new URL("../../..", import.meta.url))

/**
 * Benches to compare, with options that skip baselines and keep a run short. `feed` warms up for a minute: only then do
 * cache entries expire, and rate limits report to Redis, as often as in a running server.
 */
const compared: Readonly<Record<string, ReadonlyArray<string>>> = {
  feed: ["--rate", "800", "--accounts", "3000", "--warm", "60"],
  fanout: ["--readers", "20000", "--redis-timelines", "0"]
}

const pairsAtFull = 5

/** Runs the bench of a checkout in a new process. */
const costsOf = (checkout: string, bench: string, args: ReadonlyArray<string>): Effect.Effect<Costs, Error> =>
  Effect.scoped(Effect.gen(function*() {
    const out = yield* temporaryFolder
    const { code, output } = yield* run({
      script: join(checkout, "scripts/bootstrap.mjs"),
      args: ["bench", bench, ...args, "--out", out],
      cwd: checkout,
      isShown: false
    })
    if (code !== 0) {
      return yield* Effect.fail(new Error(`${bench} of ${checkout} ended with code ${code}:\n${output.trimEnd()}`))
    }
    const file = (yield* Effect.promise(() => readdir(out))).find((name) => name.endsWith(".json"))!
    const { costs } = JSON.parse(yield* Effect.promise(() => readFile(join(out, file), "utf8"))) as {
      readonly costs?: Costs
    }
    return costs ?? (yield* Effect.fail(new Error(`${bench} of ${checkout} reports no costs`)))
  }))

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const other = options.more.get("other")
  if (other === undefined) throw new RangeError("--other must name another checkout")
  const bench = options.more.get("bench") ?? "feed"
  const args = compared[bench]
  if (args === undefined) throw new RangeError(`--bench must be one of ${Object.keys(compared).join(", ")}`)
  const more = options.more.get("with")?.split(/\s+/) ?? []
  const onlyHere = options.more.get("here")?.split(/\s+/) ?? []
  const pairs: Array<Pair> = []
  for (let i = 0; i < whole(options, "pairs", pairsAtFull); i++) {
    const both = [...args, "--seconds", `${options.seconds}`, "--seed", `${options.seed + i}`, ...more]
    const [before, now] = [costsOf(resolve(other), bench, both), costsOf(own, bench, [...both, ...onlyHere])]
    // The checkouts alternate in running first, so slow changes of the machine affect both.
    const pair = i % 2 === 0
      ? yield* Effect.all({ before, now })
      : yield* Effect.all({ now, before })
    pairs.push(pair)
    yield* say(
      `pair ${i + 1}: ${format(totalOf(pair.before))} µs there, ${
        format(totalOf(pair.now))
      } µs here, a ${pair.now.unit}`
    )
  }
  return compareReport(bench, pairs)
})

export const compare: Bench = {
  name: "compare",
  about: "CPU time of a request or delivery, compared with another checkout in alternating runs",
  options: {
    other: "folder of the other checkout, with installed dependencies and benches that know the options below",
    bench: `the bench to run (${Object.keys(compared).join(", ")}; feed)`,
    pairs: `runs of each (${pairsAtFull})`,
    here: `options for this checkout only, such as "--limits on"`,
    with: `further options of the bench, in quotes (${
      Object.entries(compared).map(([name, args]) => `${name}: "${args.join(" ")}"`).join(", ")
    })`
  },
  run: (options) => measure(options)
}
