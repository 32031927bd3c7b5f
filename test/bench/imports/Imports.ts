/** Measures `rookery import` of the same file into one cell and into several. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Duration, Effect, Record } from "effect"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import * as Words from "../archive/Words.ts"
import { awaitQuiet, awaitSum } from "../cells/Cell.ts"
import { say } from "../cluster/BenchCluster.ts"
import * as Layouts from "../growth/Layouts.ts"
import { atMost } from "../growth/Report.ts"
import * as Work from "../growth/Work.ts"
import { type Bench, type BenchOptions, rates, whole } from "../harness/Bench.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"

/** Lines for each person, besides the person's own. */
const each = { follows: 12, posts: 6, likes: 6 }
const linesEach = 1 + each.follows + each.posts + each.likes
const replyShare = 0.2
/** A reply answers one of this many posts before it. */
const recentPosts = 200
const historyMillis = 30 * 86_400_000
/** As a multiple of the time for one cell. */
const secondsMax = 2

const linesOf = (people: number, random: Seeded.Seeded): ReadonlyArray<object> => {
  const posts = people * each.posts
  const start = Date.now() - historyMillis
  const person = (): number => random.int(people)
  return [
    ...Arrays.makeBy(people, (id) => ({ type: "person", id, username: `person${id}`, created_at: new Date(start) })),
    ...Arrays.makeBy(people * each.follows, () => {
      const follower = person()
      return { type: "follow", follower, followee: (follower + 1 + random.int(people - 1)) % people }
    }),
    ...Arrays.makeBy(posts, (id) => ({
      type: "post",
      id,
      author: person(),
      text: Words.text(random),
      created_at: new Date(start + historyMillis * id / posts),
      ...id > 0 && random.chance(replyShare) && { in_reply_to: id - 1 - random.int(Math.min(id, recentPosts)) }
    })),
    ...Arrays.makeBy(people * each.likes, () => ({ type: "like", person: person(), post: random.int(posts) }))
  ]
}

const measure = Effect.fnUntraced(function*(count: number, file: string) {
  yield* say(`${count}: starting`)
  const { cells, env, postgresPid, postgresUrl } = yield* Layouts.cells(count)
  const rookery = (...args: ReadonlyArray<string>) =>
    Effect.filterOrFail(Program.run("rookery", args, env), ({ code }) => code === 0, ({ output }) => new Error(output))
  yield* rookery("apps", "add", "Recipes")
  if (count > 1) yield* rookery("apps", "spread", "Recipes")
  yield* awaitSum(cells, "copies of the app", count, "SELECT count(*) AS n FROM apps")
  const countWork = yield* Work.counter(postgresUrl, cells.map(({ database }) => database))
  const servers = cells.flatMap(({ processes }) => processes)
  const readCpu = processCpu([{ name: "postgres", pid: postgresPid }, ...servers])

  yield* say(`${count}: importing`)
  const before = yield* readCpu
  const importing = Effect.timed(rookery("import", file, "--app", "Recipes"))
  const [[took], work] = yield* countWork(Effect.tap(importing, awaitQuiet(cells)))
  const after = yield* readCpu
  // The command has ended, so its time counts as that of this process.
  const cpuOf = (name: string): number => after[name]! - before[name]!
  return {
    cells: count,
    seconds: Duration.toSeconds(took),
    secondsUntilQuiet: work.seconds,
    ...work.all,
    commandCpu: cpuOf("client"),
    serverCpu: servers.reduce((sum, { name }) => sum + cpuOf(name), 0),
    postgresCpu: cpuOf("postgres"),
    heaviest: work.heaviest
  }
}, Effect.scoped)

const columns = {
  cells: "cells",
  seconds: "seconds of the command",
  secondsUntilQuiet: "until all is replicated",
  statements: "statements",
  buffers: "buffers",
  commandCpu: "CPU s of the command",
  serverCpu: "of the servers",
  postgresCpu: "of Postgres"
} as const

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const people = Math.round(options.scale * whole(options, "lines", 100_000) / linesEach)
  if (people < 2) throw new RangeError(`--lines times --scale must be at least ${2 * linesEach}`)
  const lines = linesOf(people, Seeded.make(options.seed))
  const file = join(yield* temporaryFolder, "data.jsonl")
  yield* Effect.promise(() => writeFile(file, lines.map((line) => `${JSON.stringify(line)}\n`).join("")))
  const runs = yield* Effect.forEach(rates(options, "counts", [1, 8]), (count) => measure(count, file))
  const single = runs.find(({ cells }) => cells === 1)
  const rows = runs.map((one) => Record.keys(columns).map((name) => one[name]))
  return {
    tables: [{ title: `An import of ${lines.length} lines`, columns: Record.values(columns), rows }],
    charts: [],
    goals: single === undefined ?
      [] :
      runs.filter((one) => one !== single).map(({ cells, seconds }) =>
        atMost(`time of an import into ${cells} cells, relative to one`, seconds / single.seconds, secondsMax)
      ),
    data: runs
  }
})

export const imports: Bench = {
  name: "imports",
  about: "the time and work of `rookery import` into one cell and into several",
  options: {
    counts: "numbers of cells, separated by commas (1,8)",
    lines: "lines of people, follows, posts and likes (100000)"
  },
  run
}
