/** Measures `rookery import` with a file of the usual size, and with one that is ten times as large. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { createWriteStream } from "node:fs"
import { join } from "node:path"
import { pipeline } from "node:stream/promises"
import * as Embedded from "../Embedded.ts"
import { type Bench, whole } from "../harness/Bench.ts"
import { measure } from "../harness/MeasuredCommand.ts"
import { requirePeakMemory } from "../harness/PeakMemory.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"

const postsPerSecondGoal = 5_000
const growthMax = 1.5

const [begin, end] = [Date.UTC(2020, 0), Date.UTC(2026, 0)]

function* linesOf(posts: number, seed: number): Generator<string> {
  const random = Seeded.make(seed)
  const people = Math.max(10, Math.round(posts / 50))
  /** Low numbers are far more frequent, as with words and authors. */
  const skewed = (below: number) => Math.floor(below ** random.next()) - 1
  const line = (value: object) => `${JSON.stringify(value)}\n`
  for (let id = 0; id < people; id++) {
    yield line({ type: "person", id, username: `cook${id}`, display_name: `Cook ${id}` })
    for (let n = 1; n <= 5; n++) yield line({ type: "follow", follower: id, followee: (id + n) % people })
  }
  for (let id = 0; id < posts; id++) {
    const words = Array.from({ length: 20 }, () => `word${skewed(50_000).toString(36)}`)
    if (random.next() < 0.2) words.push(`#dish${skewed(1_000)}`)
    if (random.next() < 0.1) words.push(`@cook${skewed(people)}`)
    yield line({
      type: "post",
      id,
      author: skewed(people),
      text: words.join(" "),
      created_at: new Date(begin + (end - begin) * id / posts).toISOString(),
      in_reply_to: id > 1 && random.next() < 0.15 ? id - 1 - skewed(id) : null,
      custom: { minutes: id % 90 }
    })
  }
}

const importOf = Effect.fnUntraced(function*(posts: number, seed: number) {
  const [folder, postgres] = [yield* temporaryFolder, yield* Embedded.postgres]
  const [file, env] = [join(folder, "data.jsonl"), { DATABASE_URL: postgres.url }]
  yield* Effect.promise(() => pipeline(linesOf(posts, seed), createWriteStream(file)))
  yield* measure(env, "apps", "add", "bench")
  const cpu = processCpu([{ name: "postgres", pid: postgres.pid }])
  const before = yield* cpu
  const { megabytes, seconds, stdout } = yield* measure(env, "import", file, "--app", "bench")
  const after = yield* cpu
  if (!stdout.includes(`posts: ${posts.toLocaleString("en")} imported`)) {
    return yield* Effect.fail(new Error(`not all of ${posts} posts were imported`))
  }
  const micros = (name: string) => (after[name]! - before[name]!) * 1e6 / posts
  // The time of a child that has ended counts as that of this process.
  return { posts, seconds, rate: posts / seconds, megabytes, command: micros("client"), postgres: micros("postgres") }
}, Effect.scoped)

export const importData: Bench = {
  name: "import",
  about: "posts a second and peak memory of importing an app's data, also with a file that is ten times as large",
  options: { posts: "posts in the smaller file (30,000 × scale)" },
  run: (options) =>
    Effect.gen(function*() {
      yield* requirePeakMemory
      const posts = Math.max(1, whole(options, "posts", Math.round(30_000 * options.scale)))
      const runs = [yield* importOf(posts, options.seed), yield* importOf(10 * posts, options.seed)] as const
      const growth = runs[1].megabytes / runs[0].megabytes
      return {
        tables: [{
          title: "The whole command, with its start and its checks",
          columns: ["posts", "time, s", "posts/s", "peak memory, MB", "command, µs CPU/post", "Postgres, µs CPU/post"],
          rows: runs.map((run) => [run.posts, run.seconds, run.rate, run.megabytes, run.command, run.postgres])
        }],
        charts: [],
        goals: [
          ...runs.map(({ posts, rate }) => ({
            what: `posts a second, with ${posts} posts`,
            goal: `at least ${postsPerSecondGoal}`,
            measured: rate.toFixed(0),
            isMet: rate >= postsPerSecondGoal
          })),
          {
            what: "peak memory with ten times the file",
            goal: `at most ${growthMax} times as much`,
            measured: `${growth.toFixed(2)} times`,
            isMet: growth <= growthMax
          }
        ],
        data: runs
      }
    })
}
