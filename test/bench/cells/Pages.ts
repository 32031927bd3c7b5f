/** Compares the CPU time of warm home pages that have only local posts with those that have only remote ones. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { cpus } from "node:os"
import * as Words from "../archive/Words.ts"
import { say } from "../cluster/BenchCluster.ts"
import * as ClosedLoop from "../load/ClosedLoop.ts"
import { homeOf } from "../load/Requests.ts"
import type { Cell } from "./Cell.ts"
import * as Population from "./Population.ts"
import * as Traffic from "./Traffic.ts"
import { likesPerPost, type Workload } from "./Workload.ts"

/** Microseconds of CPU time for a page, one figure for each round. */
export interface PageCosts {
  readonly local: ReadonlyArray<number>
  readonly remote: ReadonlyArray<number>
}

/** Of each kind: 0 for local authors and their readers, 1 for remote authors and theirs. */
const authors = 100
const readers = 200
const postsPerAuthor = 3
const followedShare = 0.25
const rounds = 4

const firstReader = (kind: number): number => 2 * authors + kind * readers
const readersOf = (kind: number): Array<number> => Array.from({ length: readers }, (_, i) => firstReader(kind) + i)

const workloadOf = (random: Seeded.Seeded): Workload => {
  const followers = Array.from(
    { length: 2 * authors },
    (_, author) => readersOf(Math.floor(author / authors)).filter(() => random.chance(followedShare))
  )
  const posts = followers.flatMap((own, author) =>
    Array.from({ length: postsPerAuthor }, () => ({
      author,
      text: Words.text(random),
      likers: Seeded.shuffled(random, own).slice(0, likesPerPost)
    }))
  )
  return { people: firstReader(2), followers, posts: Seeded.shuffled(random, posts) }
}

/** The owners work for remote pages too, so this counts the whole machine, except the process that makes the load. */
const serverMicros = (): number => {
  const own = process.cpuUsage()
  return 1_000 * cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) -
    own.user - own.system
}

/** All readers are in the first cell. Needs empty cells in other processes. */
export const measure = Effect.fnUntraced(function*(cells: ReadonlyArray<Cell>, seconds: number, seed: number) {
  const random = Seeded.make(seed)
  const workload = workloadOf(random)
  const isRemote = (person: number): boolean => person >= authors && person < 2 * authors
  const people = yield* Population.load(cells, workload, (i) => isRemote(i) ? 1 + i % (cells.length - 1) : 0)
  yield* Traffic.play(cells, people, workload.posts)
  const { port } = cells[0]!
  const read = Effect.fnUntraced(function*(kind: number) {
    const before = serverMicros()
    const next = () => homeOf(port, people[firstReader(kind) + random.int(readers)]!.token)
    const { answers } = yield* ClosedLoop.run({
      port,
      connections: 16,
      warmSeconds: 0,
      seconds: seconds / rounds,
      next
    })
    return (serverMicros() - before) / answers
  })
  yield* say("reading home pages")
  const round = Effect.all({ local: read(0), remote: read(1) })
  yield* round
  const measured = yield* Effect.replicateEffect(round, rounds)
  return { local: measured.map(({ local }) => local), remote: measured.map(({ remote }) => remote) } satisfies PageCosts
})
