/** Encrypted backups with a pool in a real S3 server, with real uploads and processes. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { ask, commandOn, makeToken, startOne } from "../cluster/One.ts"
import { upload } from "../cluster/Pictures.ts"
import { programsOf } from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import { releases } from "../releases/Releases.ts"
import { isAvailable, makeBucket, postLargeFile } from "./Bucket.ts"

const filesIn = (folder: string) =>
  new Map(
    readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((key) => key.includes("/"))
      .map((key) => [key, readFileSync(join(folder, key), "base64")])
  )

it.live.runIf(isAvailable)(
  "kill -9 during a backup or a prune leaves every backup whole, and a restore has the good copy of a damaged file",
  () =>
    Effect.gen(function*() {
      const [folder, bucket] = [yield* Program.folder, yield* makeBucket]
      const [DATA_DIR, key] = [join(folder, "data"), join(folder, "key.txt")]
      const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
      const BACKUP_PUBLIC_KEY = (yield* Program.run("rookery", ["backups", "new-key", key], {})).stdout.trim().split(
        "="
      )[1]!
      const backups = { BACKUP_TO: bucket.address, BACKUP_PUBLIC_KEY, BACKUP_KEEP: "1", BACKUP_MEDIA_POOL: "true" }
      const env = { DATA_DIR, DATABASE_URL, ...bucket.access, ...backups }
      const rookery = commandOn(DATA_DIR)
      const stored = (ending: RegExp) => Effect.map(bucket.names, (names) => names.filter((name) => ending.test(name)))

      const { url } = yield* startOne(DATA_DIR, { DATABASE_URL })
      const token = yield* makeToken({ DATA_DIR, DATABASE_URL }, "ada")
      const picture = yield* upload(url, token)
      const post = (yield* ask(`${url}/api/v1/statuses`, token, { status: "a rook", "media_ids[]": picture.id })).body
      const unused = yield* upload(url, token)
      yield* rookery(["backups", "now"], 0, /4 files added/, env)
      yield* postLargeFile(url)
      const query = SqlClient.SqlClient.use((sql) =>
        sql`UPDATE media SET expires_at = now(), state = 2 WHERE id = ${BigInt(unused.id)}`
      )
      yield* Effect.provide(query, TestCluster.stores(DATABASE_URL, "test"))

      const moments = [
        /\.pool\/.*partNumber=2&/,
        /^PUT .*\.backup\.age$/,
        /^PUT .*\.sha256$/,
        /^DELETE .*\.backup\.age$/
      ]
      for (const moment of [...moments, /^DELETE .*\.pool\/[^?]*$/, /^DELETE .*\.media$/]) {
        yield* bucket.halfway(
          Program.start("rookery", ["backups", "now"], env),
          ({ ended, kill }) => Effect.andThen(Effect.sync(() => kill("SIGKILL")), ended),
          moment
        )
        assert.isNotEmpty(yield* stored(/\.sha256$/))
        for (const name of yield* stored(/\.backup\.age$/)) {
          yield* rookery(["restore", `${bucket.address}/${name}`, "--check", "--identity", key], 0, /is complete/, env)
        }
      }

      yield* rookery(["backups", "now"], 0, /wrote and checked/, env)
      const files = filesIn(join(DATA_DIR, "media"))
      for (const name of files.keys()) if (name.includes(`/${unused.id}-`)) files.delete(name)
      truncateSync(join(DATA_DIR, new URL(picture.url).pathname))
      yield* rookery(
        ["backups", "now"],
        1,
        new RegExp(`good copies of 1 [^]*post ${post.id} of @ada: \\S+ is empty`),
        env
      )
      assert.lengthOf(yield* stored(/\.pool\//), files.size)
      assert.lengthOf(yield* stored(/\.backup/), 3)
      assert.strictEqual(yield* bucket.openUploads, 0)

      const restored = { ...bucket.access, DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")) }
      yield* commandOn(join(folder, "restored"))(
        ["restore", bucket.address, "--identity", key],
        0,
        /restored/,
        restored
      )
      assert.deepStrictEqual(filesIn(join(folder, "restored", "media")), files)

      const copy = join(folder, "copy.age")
      writeFileSync(copy, yield* bucket.download((yield* stored(/\.backup\.age$/))[0]!))
      const check = ["restore", copy, "--check", "--identity", key]
      yield* rookery(check, 1, /Copy that folder with the backup/)
      yield* rookery([...check, "--accept-lost-media"], 0, /are lost, and left out[^]*is usable/)
      const released = join(
        yield* programsOf(releases.find(({ version }) => version === "0.6")!),
        "cluster/src/rookery.ts"
      )
      const { output } = yield* (yield* Program.startCommand(process.execPath, [released, ...check], { DATA_DIR }))
        .ended
      assert.include(output, "a newer Rookery wrote this backup")
    }),
  1_200_000
)
