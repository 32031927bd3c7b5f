/** Measures the one-process program with 1 to 1,024 clients that each wait for their answer. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { basename } from "node:path"
import { say } from "../cluster/BenchCluster.ts"
import { isRealistic } from "../feed/Feed.ts"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import { otherCheckout } from "../neighbours/Server.ts"
import * as Data from "./Data.ts"
import { clientsReport } from "./Report.ts"
import { parts as allParts, type Run, run, runBare } from "./Run.ts"

const full = { accounts: 2_000, connections: [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024], warm: 5, rounds: 1 }

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const other = otherCheckout(options)
  const parts = partsOf(options, allParts)
  const connections = rates(options, "connections", full.connections)
  const warmSeconds = whole(options, "warm", full.warm)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  const data = yield* Data.prepare({
    accounts: Math.round(full.accounts * options.scale),
    isRealistic: isRealistic(options, "realistic"),
    seed: options.seed,
    checkout: other,
    keptFolder: options.more.get("keep")
  })
  const all = [
    { name: "this checkout", checkout: undefined, runs: [] as Array<Run> },
    ...other === undefined ? [] : [{ name: basename(other), checkout: other, runs: [] as Array<Run> }]
  ]
  const bare = { name: "a bare server with one batched INSERT", runs: [] as Array<Run> }
  for (let round = 0; round < Math.max(1, whole(options, "rounds", full.rounds)); round++) {
    // The checkouts alternate in running first, so slow changes of the machine affect both.
    for (const { checkout, name, runs } of round % 2 === 0 ? all : all.toReversed()) {
      yield* say(`round ${round + 1}: ${name}`)
      runs.push(yield* run(data, { checkout, connections, parts, warmSeconds }, options, options.seed + round))
    }
    if (parts.includes("bare")) {
      yield* say(`round ${round + 1}: ${bare.name}`)
      bare.runs.push(yield* runBare(data, warmSeconds, options))
    }
  }
  return clientsReport(bare.runs.length === 0 ? all : [...all, bare])
})

export const clients: Bench = {
  name: "clients",
  about: "one process, closed loop: home reads with 1 to 1,024 connections, posts, likes, quotes, and the idle server",
  options: {
    checkout: "folder of an earlier checkout, whose server is measured too, in alternating runs",
    parts: `parts to run after the first reads, separated by commas: ${allParts.join(", ")} (all)`,
    rounds: `runs of each checkout (${full.rounds})`,
    connections: `numbers of connections that read (${full.connections.join(",")})`,
    content: "old posts: realistic, or plain: only text, and no likes (realistic)",
    warm: `seconds of warming up, before reads and before each kind of write (${full.warm})`,
    keep: "folder that keeps the loaded database for later runs with the same scale, content and checkout"
  },
  run: (options) => Effect.scoped(measure(options))
}
