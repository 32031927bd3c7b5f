/** Encrypted backups to a real S3 server, and the way back when nothing else is left. */
import { assert, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import { execFileSync } from "node:child_process"
import { randomBytes } from "node:crypto"
import { readFileSync, rmSync, writeFileSync } from "node:fs"
import { getPriority } from "node:os"
import { join } from "node:path"
import { preparePostgres } from "../cluster/Templates.ts"
import { makeCommunity } from "../growth/Community.ts"
import { childrenOf, makeOperator } from "../growth/Operator.ts"
import { answersOf, isAvailable, makeBucket, postLargeFile, shortly } from "./Bucket.ts"

const stored = /wrote and checked s3:\/\/safe\/club\/(\S+):/

it.live.runIf(isAvailable && process.platform === "linux")(
  "nightly backups survive a kill, and bring the server back from the bucket and the keys alone",
  () =>
    Effect.gen(function*() {
      const { file: age } = yield* requireServer("age")
      const { folder, run, start, url } = yield* makeOperator
      const bucket = yield* makeBucket
      const [, BACKUP_PUBLIC_KEY] = /BACKUP_PUBLIC_KEY=(\S+)/.exec(yield* run("npx rookery backups new-key key.txt"))!
      const keys = { ...bucket.access, ENCRYPTION_KEY: randomBytes(32).toString("base64") }
      const env = { ...keys, BACKUP_TO: bucket.address, BACKUP_PUBLIC_KEY, BACKUP_KEEP: "2" }
      const requireOnly = (...names: ReadonlyArray<string>) =>
        Effect.map(
          bucket.names,
          (found) => assert.sameMembers([...found], ["notes.txt", ...names.flatMap((name) => [name, `${name}.sha256`])])
        )
      yield* preparePostgres(join(folder, ".data/postgres"))

      let server = yield* start("npx rookery start", env)
      const [, first] = yield* server.says(stored, 180_000)
      const community = yield* makeCommunity(url)
      const people = [community.ann, yield* community.join("bob")]
      const requireFile = yield* postLargeFile(url)
      yield* server.stop

      server = yield* start("npx rookery start", { ...env, BACKUP_AT: shortly() })
      const [, second] = yield* server.says(stored, 240_000)
      yield* requireOnly(first!, second!)
      yield* server.stop

      const BACKUP_AT = shortly()
      yield* bucket.halfway(
        start("npx rookery start", { ...env, BACKUP_AT }),
        Effect.fnUntraced(function*(running: typeof server) {
          const child = childrenOf(running.pid)
            .find((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("backups\0now"))!
          assert.strictEqual(getPriority(child), Math.min(19, getPriority(running.pid) + 10))
          yield* community.goOn("During a backup")
          process.kill(child, "SIGKILL")
          yield* running.says(/The backup failed[^]*SIGKILL/)
          assert.match(yield* run("npx rookery doctor", 0, env), /nightly backup has failed[^]*SIGKILL/)
          yield* running.stop
        })
      )
      yield* requireOnly(first!, second!)
      assert.strictEqual(yield* bucket.openUploads, 1)

      // It is overdue now.
      server = yield* start("npx rookery start", { ...env, BACKUP_AT })
      const [, third] = yield* server.says(stored, 180_000)
      yield* requireOnly(second!, third!)
      assert.strictEqual(yield* bucket.openUploads, 0)
      const before = yield* answersOf(url, people)
      yield* server.stop
      rmSync(join(folder, ".data"), { recursive: true })

      writeFileSync(join(folder, "copy.age"), yield* bucket.download(third!))
      execFileSync(age, ["--decrypt", "--identity", "key.txt", "--output", "copy", "copy.age"], { cwd: folder })
      assert.include(yield* run("npx rookery restore --check copy"), "is complete")
      execFileSync(`${age}-keygen`, ["--output", "other.txt"], { cwd: folder, stdio: "ignore" })
      const restore = `npx rookery restore ${bucket.address}`
      assert.include(yield* run(restore, 1, keys), "add --identity")
      assert.include(yield* run(`${restore} --identity other.txt`, 1, keys), "another key")
      assert.include(yield* run(`${restore}/${second} --identity key.txt --check`, 0, keys), `${second} is complete`)
      assert.include(yield* run(`${restore} --identity key.txt`, 0, keys), `${third} is complete`)

      server = yield* start("npx rookery start", { ...env, BACKUP_AT })
      yield* community.requireAllAt(url)
      assert.deepStrictEqual(yield* answersOf(url, people), before)
      yield* requireFile
      // The restored server has another id, and leaves the earlier backups alone for now.
      const [, fourth] = yield* server.says(stored, 180_000)
      const note = `${fourth!.split(".", 2).join(".")}.restored-from.${third!.split(".").slice(1, 3).join(".")}`
      const backups = [second, third, fourth].flatMap((name) => [name, `${name}.sha256`])
      assert.sameMembers([...yield* bucket.names], ["notes.txt", note, ...backups])
      assert.include(yield* run(`${restore} --identity key.txt --check`, 0, keys), `${fourth} is complete`)
      yield* server.stop
    }),
  1_200_000
)
