/** Each cell makes its own backups, and `site restore` puts them together. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Exit, Scope } from "effect"
import { execFileSync } from "node:child_process"
import { existsSync, readFileSync, rmSync } from "node:fs"
import { join } from "node:path"
import { isDeepStrictEqual } from "node:util"
import { preparePostgres } from "../cluster/Templates.ts"
import { until } from "../datacenters/People.ts"
import { makeCommunity } from "../growth/Community.ts"
import { makeOperator } from "../growth/Operator.ts"
import { answersOf, isAvailable, makeBucket, postLargeFile, shortly } from "./Bucket.ts"

const stored = /wrote and checked s3:\/\/safe\/club\/(\S+):/

for (const isRemote of [false, true]) {
  it.live.runIf(isAvailable && process.platform === "linux")(
    `two cells come back from the bucket and the key alone, with b on ${isRemote ? "another" : "the same"} machine`,
    () =>
      Effect.gen(function*() {
        const { folder, run, siteFiles, start, url } = yield* makeOperator
        const bucket = yield* makeBucket
        const [, BACKUP_PUBLIC_KEY] = /BACKUP_PUBLIC_KEY=(\S+)/.exec(yield* run("npx rookery backups new-key key.txt"))!
        const env = { ...bucket.access, BACKUP_TO: bucket.address, BACKUP_PUBLIC_KEY }
        yield* preparePostgres(join(folder, ".data/postgres"))
        let a = yield* start("npx rookery start", env)
        const community = yield* makeCommunity(url)
        const requireFile = yield* postLargeFile(url)
        yield* a.says(stored, 180_000)

        const [port, nats, leaf] = yield* Effect.replicateEffect(findFreePort, 3)
        const addresses = isRemote
          ? `--nats nats://127.0.0.1:${nats} --leaf nats-leaf://127.0.0.1:${leaf} --fronts http://127.0.0.1:${port}`
          : ""
        const said = yield* run(`npx rookery datacenters grow b ${addresses}`, 0, env)
        assert.match(said, /backup" has only the cell a[^]*b makes its own nightly backups in s3:/)
        yield* a.stop
        const files = siteFiles()
        const home = isRemote ? "elsewhere" : ".data/site/b"
        /** Returns the effect that stops its NATS server. */
        const setUpMachine = Effect.gen(function*() {
          if (!isRemote) return Effect.void
          execFileSync("cp", ["-Rp", ".data/site/b", home], { cwd: folder })
          const configuration = readFileSync(join(folder, home, "nats.conf"), "utf8")
            .replace("/var/lib/nats", ".").replace("0.0.0.0", "127.0.0.1")
          const scope = yield* Scope.fork(yield* Effect.scope)
          yield* Scope.provide(NatsServer.start({ folder: join(folder, home), port: nats, configuration }), scope)
          return Scope.close(scope, Exit.void)
        })
        const stopNats = yield* setUpMachine
        // What the operator has adapted on the machine of b comes back too.
        files[".data/site/b/nats.conf"] = readFileSync(join(folder, home, "nats.conf"), "utf8")
        yield* preparePostgres(join(folder, home, "postgres"))
        // b gets no settings for backups here: `grow` has given them to it.
        const startB = (more = {}) => start(`DATA_DIR=${home} npx rookery start`, more)
        a = yield* start("npx rookery start", env)
        let b = yield* startB()
        assert.match((yield* a.says(stored, 180_000))[1]!, /^a\..*\.age$/)
        assert.match((yield* b.says(stored, 180_000))[1]!, /^b\..*\.age$/)
        yield* b.says(/this cell has caught up/, 180_000)
        const { machines } = JSON.parse(siteFiles()[".data/site/topology.json"]!).datacenters[1]
        const people = [community.ann]
        while (Snowflake.machineOf(BigInt(people.at(-1)!.id)) < machines.first) {
          assert.isBelow(people.length, 5, "b gets no sign-ups")
          people.push(yield* community.join(`bob${people.length}`))
        }
        yield* community.goOn("Two cells")
        yield* Effect.all([a.stop, b.stop], { concurrency: 2 })

        // Both begin at night, and a is killed. Only its backup is large enough to be held.
        const BACKUP_AT = shortly()
        b = yield* startB({ BACKUP_AT })
        yield* bucket.halfway(start("npx rookery start", { ...env, BACKUP_AT }), (running: typeof a) => {
          running.kill("SIGKILL")
          return running.ended
        })
        const [, ofB] = yield* b.says(stored, 180_000)
        assert.strictEqual(yield* bucket.openUploads, 1)
        a = yield* start("npx rookery start", { ...env, BACKUP_AT })
        const [, ofA] = yield* a.says(stored, 180_000)
        assert.strictEqual(yield* bucket.openUploads, 0)
        yield* community.requireAllAt(url)
        const before = yield* answersOf(url, people)

        const restore = `npx rookery site restore ${bucket.address} --identity key.txt`
        yield* a.stop
        if (isRemote) assert.include(yield* run(`${restore} --replace --exact`, 1, bucket.access), "cell b: it runs at")
        yield* Effect.andThen(b.stop, stopNats)
        for (const lost of [".data", home]) rmSync(join(folder, lost), { recursive: true, force: true })

        const onlyA = `${restore} --server ${ofA!.split(".")[1]}`
        assert.include(yield* run(onlyA, 1, bucket.access), "there is no backup of the cell b")
        assert.isFalse(existsSync(join(folder, ".data")))
        const restored = yield* run(restore, 0, bucket.access)
        for (const part of [ofA!, ofB!, "all cells agree"]) assert.include(restored, part)
        assert.strictEqual(restored.includes("b: copy "), isRemote)
        assert.deepStrictEqual(siteFiles(), files)
        yield* setUpMachine
        a = yield* start("npx rookery start")
        b = yield* startB()
        yield* Effect.forEach([url, b.url], community.requireAllAt)
        const after = yield* until("same answers", answersOf(url, people), (now) => isDeepStrictEqual(now, before))
          .pipe(
            Effect.catch(() => answersOf(url, people))
          )
        assert.deepStrictEqual(after, before)
        yield* requireFile
        yield* community.goOn("Restored")

        // Only the machine of b is lost.
        if (isRemote) {
          const [, newest] = yield* b.says(stored, 180_000)
          yield* b.stop
          const line = `DATA_DIR=new npx rookery restore ${bucket.address}/${newest} --identity key.txt`
          assert.include(yield* run(line, 0, bucket.access), "datacenters rejoin")
          yield* run("DATA_DIR=new npx rookery datacenters rejoin")
          b = yield* start("DATA_DIR=new npx rookery start")
          yield* community.requireAllAt(b.url)
        }
        yield* Effect.all([a.stop, b.stop], { concurrency: 2 })
      }),
    1_500_000
  )
}
