/**
 * Measures many open WebSockets on one front, most of them idle: memory of each socket and person, and latency of
 * posts.
 */
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { type Bench, type BenchOptions, rates } from "../harness/Bench.ts"
import * as Sockets from "../live/Sockets.ts"
import { tokenOf } from "../load/Tokens.ts"
import * as Probing from "../memory/Probing.ts"
import { measureBare } from "./Bare.ts"
import { makeClock, type PostStep, postSteps } from "./Posts.ts"
import { streamReport } from "./Report.ts"
import { full, prepare, type Setup, warmSockets } from "./Setup.ts"

const postRates = [1, 2, 5, 10, 15, 20, 30, 40]

export interface StreamResult {
  readonly idle: number
  readonly active: number
  readonly socket: Probing.Added
  readonly person: Probing.Added
  readonly steps: ReadonlyArray<PostStep>
  readonly lost: number
  readonly bareSocket: Probing.Added
  readonly bareSteps: ReadonlyArray<PostStep>
}

/**
 * Opens all sockets. Returns the bytes that each socket added to the front and each person to the runner, without those
 * for warming up.
 */
const connect = Effect.fnUntraced(
  function*({ active, authors, cluster, front, idle, runner }: Setup, onText: (payload: Buffer) => void) {
    // The active people come first in the graph. Their sockets open last, since the first sockets only warm up the
    // processes.
    const tokens = Array.from({ length: idle + active }, (_, i) => tokenOf(authors + i)).toReversed()
    const target = { ...Sockets.streamOf(front.url, "user"), onText }
    const look = (pid: number) => Probing.memoryOf(cluster.probeFolder, pid)
    yield* Sockets.open({ ...target, tokens: tokens.slice(0, warmSockets) })
    yield* Metrics.noActors("Session", [runner])
    const before = [yield* look(front.pid), yield* look(runner.pid)] as const
    yield* BenchCluster.say(`opening ${idle + active} sockets`)
    const rest = yield* Sockets.open({ ...target, tokens: tokens.slice(warmSockets) })
    yield* BenchCluster.say("waiting until the actors that accepted the connections have closed")
    yield* Metrics.noActors("Session", [runner])
    const after = [yield* look(front.pid), yield* look(runner.pid)] as const
    return {
      lost: rest.lost,
      socket: Probing.addedBy(before[0], after[0], rest.count),
      person: Probing.addedBy(before[1], after[1], rest.count)
    }
  }
)

const measureRookery = Effect.fnUntraced(function*(options: BenchOptions, setup: Setup) {
  const { active, authors, cluster, front, loaded, member, runner } = setup
  const clock = makeClock()
  const { lost, person, socket } = yield* connect(setup, clock.onText)
  yield* BenchCluster.say("publishing")
  let posts = 0
  const publish = (text: string) => {
    const i = posts++
    return member.publish(loaded.ids[i % authors]!, `stream ${i}`, text)
  }
  const watched = BenchCluster.watched(cluster, [runner, front])
  const run = postSteps({ watched, clock, active, publish }, rates(options, "rates", postRates), options)
  const steps = yield* options.isProfiled
    ? Probing.profiled([runner.pid, front.pid], cluster.probeFolder, "stream", options.out, run)
    : run
  return { lost: lost(), person, sample: clock.sample(), socket, steps }
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const setup = yield* prepare(options)
  const { sample, ...own } = yield* Effect.scoped(measureRookery(options, setup))
  for (const running of setup.cluster.members()) yield* running.stop
  yield* BenchCluster.say("measuring Redis with a plain ws server")
  const bare = yield* measureBare(setup, sample, rates(options, "rates", postRates), options)
  return { idle: setup.idle, active: setup.active, ...own, ...bare } satisfies StreamResult
})

export const stream: Bench = {
  name: "stream",
  about: "10,000 idle and 2,000 active sockets on one front: memory, and latency of posts",
  options: {
    idle: `sockets that receive nothing (${full.idle} × scale)`,
    active: `sockets that receive every post (${full.active} × scale)`,
    rates: `posts/s to try, in order, each sent to all active sockets (${postRates.join(",")})`
  },
  run: (options) => Effect.map(Effect.scoped(measure(options)), streamReport)
}
