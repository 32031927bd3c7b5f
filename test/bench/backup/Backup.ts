/** Measures the commands that move a whole server's data: `import-graph`, `backup` and `restore`. */
import * as Media from "@rookery/domain/media/Media"
import * as Client from "@rookery/store/db/Client"
import { states } from "@rookery/store/media/MediaRows"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import * as GraphGenerator from "@rookery/testkit/GraphGenerator"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import { writeFile } from "node:fs/promises"
import { join, resolve } from "node:path"
import * as Embedded from "../Embedded.ts"
import { type Bench, type BenchOptions, whole } from "../harness/Bench.ts"
import { measure } from "../harness/MeasuredCommand.ts"
import { requirePeakMemory } from "../harness/PeakMemory.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"

const pictureBytes = 250_000

const writeGraph = Effect.fnUntraced(function*(path: string, { scale, seed }: BenchOptions) {
  const accounts = Math.max(100, Math.round(100_000 * scale))
  const { followees, starts } = GraphGenerator.socialGraph({ accounts, followsMin: 1, followsMax: 5, seed })
  const linesOf = (account: number) =>
    Array.from(followees.subarray(starts[account], starts[account + 1]), (other) => `${account + 1} ${other + 1}\n`)
  yield* Effect.promise(() => writeFile(path, Array.from({ length: accounts }, (_, n) => linesOf(n)).flat().join("")))
  return path
})

/** A backup does not look into a picture, so random bytes stand for one. They cannot be compressed either. */
const addPicture = Effect.fnUntraced(function*(id: bigint) {
  const sql = yield* SqlClient.SqlClient
  const key = Media.keyOf(Media.stemOf(id, randomBytes(16).toString("hex")), "original", "webp")
  yield* (yield* MediaStore).put(key, randomBytes(pictureBytes))
  yield* sql`
    INSERT INTO media (id, account, purpose, state, objects)
    SELECT ${id}::bigint, min(id), 0, ${states.stored}::smallint, ARRAY[${key}::text] FROM accounts`
})

const addPictures = (count: number, env: Environment) =>
  Effect.forEach(Array.from({ length: count }, (_, n) => BigInt(n + 1)), addPicture, { concurrency: 8 }).pipe(
    Effect.provide([
      Client.operatorLayer({ url: Redacted.make(env.DATABASE_URL), applicationName: "bench" }),
      MediaStoreFolder.layer(env.MEDIA_FOLDER)
    ])
  )

type Environment = Readonly<Record<"DATABASE_URL" | "MEDIA_FOLDER", string>>

const emptyServer = Effect.gen(function*() {
  const env: Environment = { DATABASE_URL: (yield* Embedded.postgres).url, MEDIA_FOLDER: yield* temporaryFolder }
  return env
})

export const backup: Bench = {
  name: "backup",
  about: "time and memory of importing a follow graph with a post for each account, of its backup, and of the restore",
  options: {
    graph: "file with lines `follower followee` (100,000 × scale generated accounts, with 3 follows each)",
    pictures: "pictures of 250 kB in the backup (2000 × scale)"
  },
  run: (options) =>
    Effect.gen(function*() {
      yield* requirePeakMemory
      const [folder, source, target] = yield* Effect.all([temporaryFolder, emptyServer, emptyServer])
      const graph = options.more.get("graph") ?? (yield* writeGraph(join(folder, "follows.txt"), options))
      const imported = yield* measure(source, "import-graph", resolve(graph), "--posts-per-account", "1")
      yield* addPictures(whole(options, "pictures", Math.round(2_000 * options.scale)), source)
      const file = join(folder, "bench.backup")
      const runs = [imported, yield* measure(source, "backup", file), yield* measure(target, "restore", file)]
      return {
        tables: [{
          title: "Each command in a new process",
          columns: ["command", "time, s", "peak memory, MB"],
          rows: runs.map(({ command, megabytes, seconds }) => [command, seconds, megabytes])
        }],
        charts: [],
        goals: [],
        data: runs
      }
    })
}
