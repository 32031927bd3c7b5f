/** `npm run bench -- NAME`: runs a bench, prints its tables, and writes JSON and SVG. */
import { Cause, Effect, Exit } from "effect"
import { dirname } from "node:path"
import { fileURLToPath } from "node:url"
import { archive } from "./archive/Archive.ts"
import { bareChild, runBareChild } from "./baselines/BareServer.ts"
import { redis } from "./baselines/Redis.ts"
import { cells } from "./cells/Cells.ts"
import { clients } from "./clients/Clients.ts"
import { compare } from "./compare/Compare.ts"
import { day } from "./day/Day.ts"
import { failover } from "./failover/Failover.ts"
import { fanout } from "./fanout/Fanout.ts"
import { runners } from "./fanout/Runners.ts"
import { feed } from "./feed/Feed.ts"
import { reactions } from "./feed/Reactions.ts"
import { figures } from "./figures/Figures.ts"
import { forYou } from "./forYou/ForYou.ts"
import { fronts } from "./fronts/Fronts.ts"
import { gossip } from "./gossip/Gossip.ts"
import { growth } from "./growth/Growth.ts"
import type { Bench } from "./harness/Bench.ts"
import * as Machine from "./harness/Machine.ts"
import { help, parse, UsageError } from "./harness/Options.ts"
import { publish } from "./harness/Output.ts"
import { hotDay } from "./hotDay/HotDay.ts"
import { imports } from "./imports/Imports.ts"
import { loadChild, runLoadChild } from "./load/Child.ts"
import { memory } from "./memory/Memory.ts"
import { million } from "./million/Million.ts"
import { clientChild, runClientChild } from "./neighbours/Client.ts"
import { neighbours } from "./neighbours/Neighbours.ts"
import { pastPosts } from "./neighbours/PastPosts.ts"
import { notify } from "./notify/Notify.ts"
import { peak } from "./peak/Peak.ts"
import { pictureChild, pictures, runPictureChild } from "./pictures/Pictures.ts"
import { replicas } from "./replicas/Replicas.ts"
import { scale } from "./scale/Scale.ts"
import { search } from "./search/Search.ts"
import { split } from "./split/Split.ts"
import { stars } from "./stars/Stars.ts"
import { start as startTime } from "./start/Start.ts"
import { stream } from "./stream/Stream.ts"
import { runSurgeChild, surgeChild } from "./surge/Generator.ts"
import { surge } from "./surge/Surge.ts"
import { runUploadChild, uploadChild } from "./video/Uploader.ts"
import { video } from "./video/Video.ts"
import { web } from "./web/Web.ts"

const single: ReadonlyArray<Bench> = [
  fanout,
  runners,
  feed,
  day,
  peak,
  clients,
  million,
  stars,
  memory,
  redis,
  reactions,
  search,
  forYou,
  notify,
  stream,
  hotDay,
  cells,
  fronts,
  growth,
  imports,
  split,
  gossip,
  archive,
  neighbours,
  pastPosts,
  video,
  pictures,
  surge,
  failover,
  replicas,
  startTime,
  scale,
  web,
  compare
]

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))
const benches = [...single, figures(single, root)]

const measure = async (bench: Bench, args: ReadonlyArray<string>, signal: AbortSignal): Promise<number> => {
  const options = parse(bench, args, root)
  const machine = await Machine.describe()
  const exit = await Effect.runPromiseExit(Effect.scoped(bench.run(options)), { signal })
  if (Exit.isFailure(exit)) {
    const error = Cause.squash(exit.cause)
    if (error instanceof UsageError) throw error
    console.error(Cause.hasInterruptsOnly(exit.cause) ? "stopped" : Cause.pretty(exit.cause))
    return 1
  }
  const files = await publish(bench.name, options, machine, exit.value)
  console.log(`\nWritten: ${files.join("\n         ")}`)
  return 0
}

const start = async (name: string | undefined, args: ReadonlyArray<string>): Promise<number> => {
  if (name === loadChild) return runLoadChild()
  if (name === bareChild) return runBareChild()
  if (name === surgeChild) return runSurgeChild()
  if (name === clientChild) return runClientChild()
  if (name === uploadChild) return runUploadChild()
  if (name === pictureChild) return runPictureChild()
  const bench = benches.find((candidate) => candidate.name === name)
  if (bench === undefined) {
    console.log(help(benches))
    return name === undefined || name === "help" || name === "--help" || name === "list" ? 0 : 2
  }
  if (args.includes("--help") || args.includes("-h")) {
    console.log(help([bench]))
    return 0
  }
  const stop = new AbortController()
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => stop.abort())
  return measure(bench, args, stop.signal)
}

// Every program that a bench starts inherits it.
process.env["LINK_PREVIEWS"] = "false"
process.env["BACKUP_LOCAL"] = "false"
// Benches sign up on servers without an owner.
process.env["REGISTRATIONS_OPEN"] = "true"

try {
  process.exitCode = await start(process.argv[2], process.argv.slice(3))
} catch (error) {
  if (!(error instanceof UsageError || error instanceof RangeError)) throw error
  console.error(error.message)
  process.exitCode = 2
}
