/** Measures the one-process program with 1 to 1,024 clients that each wait for their answer. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { basename } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import { isRealistic } from "../feed/Feed.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as Data from "./Data.ts"
import * as LoneWrites from "./LoneWrites.ts"
import { type ClientsData, clientsReport } from "./Report.ts"
import { parts as usualParts, type Run, run, runBare } from "./Run.ts"
import * as Wire from "./Wire.ts"
import { wireReport } from "./WireReport.ts"

const allParts = [...usualParts, ...Wire.parts]

const full = { accounts: 2_000, connections: [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024], warm: 5, rounds: 1 }

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const other = otherCheckout(options)
  const chosen = partsOf(options, allParts)
  const parts = usualParts.filter((part) => chosen.includes(part))
  const wireParts = Wire.parts.filter((part) => chosen.includes(part))
  const connections = rates(options, "connections", full.connections)
  const warmSeconds = whole(options, "warm", full.warm)
  const loneSeconds = whole(options, "lone", Math.ceil(LoneWrites.usualSeconds * Math.min(1, options.scale)))
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const data = yield* Data.prepare({
    accounts: Math.round(full.accounts * options.scale),
    isRealistic: isRealistic(options, "realistic"),
    seed: options.seed,
    checkout: other,
    keptFolder: options.more.get("keep")
  })
  const all = [undefined, ...other === undefined ? [] : [other]].map((checkout) => ({
    name: checkout === undefined ? "this checkout" : basename(checkout),
    checkout,
    runs: [] as Array<Run>,
    wire: [] as Array<Wire.WireRun>
  }))
  const bare = { name: "a bare server", isBare: true, runs: [] as Array<Run> }
  for (let round = 0; round < Math.max(1, whole(options, "rounds", full.rounds)); round++) {
    // The checkouts alternate in running first, so slow changes of the machine affect both.
    for (const { checkout, name, runs, wire } of round % 2 === 0 ? all : all.toReversed()) {
      yield* say(`round ${round + 1}: ${name}`)
      const [plan, seed] = [{ checkout, connections, loneSeconds, parts, warmSeconds }, options.seed + round]
      if (parts.length > 0) runs.push(yield* run(data, plan, options, seed))
      if (wireParts.length > 0) wire.push(yield* Wire.run(data, { ...plan, parts: wireParts }, options, seed))
    }
    if (parts.includes("bare")) {
      yield* say(`round ${round + 1}: ${bare.name}`)
      bare.runs.push(yield* runBare(data, { connections, loneSeconds, parts, warmSeconds }, options))
    }
  }
  const usual = clientsReport([...all, bare].filter(({ runs }) => runs.length > 0))
  const bytes = wireReport(all.flatMap(({ name, wire }) => wire.length === 0 ? [] : [{ name, runs: wire }]))
  return { ...usual, tables: [...usual.tables, ...bytes.tables], goals: [...usual.goals, ...bytes.goals] }
})

export const clients: Bench<ClientsData> = {
  name: "clients",
  about: "one process, closed loop: home reads with 1 to 1,024 connections, posts, likes, quotes, and the idle server",
  options: {
    checkout: "folder of an earlier checkout, whose server is measured too, in alternating runs",
    parts: `parts to run after the first reads, separated by commas: ${allParts.join(", ")} (all)`,
    rounds: `runs of each checkout (${full.rounds})`,
    connections: `numbers of connections that read (${full.connections.join(",")})`,
    content: "old posts: realistic, or plain: only text, and no likes (realistic)",
    warm: `seconds of warming up, before reads and before each kind of write (${full.warm})`,
    lone: `seconds for each kind of lone write (${LoneWrites.usualSeconds}, times the scale if that is below 1)`,
    keep: "folder that keeps the loaded database for later runs with the same scale, content and checkout"
  },
  run: (options) => Effect.scoped(measure(options))
}
