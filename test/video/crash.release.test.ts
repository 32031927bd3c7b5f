/** Kills the real program in the middle of a conversion, and carries the job and its result through backups. */
import { assert, describe, inject, it, vi } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { getPriority } from "node:os"
import { join } from "node:path"
import { ask, commandOn, makeToken, startOne } from "../cluster/One.ts"
import { sendFile } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { makeClips } from "./MakeClips.ts"

const soon = <A>(check: () => A | Promise<A>) =>
  Effect.promise(() => vi.waitFor(check, { timeout: 120_000, interval: 50 }))

describe("a conversion", () => {
  it.live(
    "survives the death of its server, and a backup of the bucket brings back the video",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [clips, folder] = [yield* makeClips, yield* Program.folder]
        const access = { bucket: "media", region: "eu-test-1", accessKeyId: "AKIATEST", secretAccessKey: "secret" }
        const bucket = yield* TestObjectServer.make(access)
        const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
        const env = {
          ...clips.settings,
          DATABASE_URL,
          VIDEO_WORK_FOLDER: join(folder, "work"),
          MEDIA_STORE: "s3",
          S3_ENDPOINT: bucket.endpoint,
          S3_BUCKET: access.bucket,
          S3_REGION: access.region,
          S3_ACCESS_KEY_ID: access.accessKeyId,
          S3_SECRET_ACCESS_KEY: access.secretAccessKey
        }
        const rookery = commandOn(folder)
        const [backup, started] = [join(folder, "backup"), join(folder, "started")]

        // This ffmpeg converts so slowly that it is sure to be in the middle, and notes its id, limit and variables.
        const note = `echo $$ $(ulimit -d) $(env | grep -c S3_) > ${started}.new; mv ${started}.new ${started}`
        const slowly = `case "$*" in *faststart*) ${note}; set -- -readrate 0.001 "$@";; esac`
        writeFileSync(join(folder, "ffmpeg"), `#!/bin/sh\n${slowly}\nexec ${clips.programs.ffmpeg} "$@"\n`, {
          mode: 0o755
        })
        symlinkSync(clips.programs.ffprobe, join(folder, "ffprobe"))
        const first = yield* startOne(folder, { ...env, FFMPEG_PATH: join(folder, "ffmpeg"), VIDEO_NICENESS: "1" })
        const token = yield* makeToken({ DATA_DIR: folder, DATABASE_URL }, "ada")
        const source = yield* clips.turned("hevc.mov")
        const { body: { id }, status } = yield* sendFile(`${first.url}/api/v2/media`, token, source)
        assert.strictEqual(status, 202)
        yield* soon(() => assert.isTrue(existsSync(started)))
        const [pid, kilobytes, secrets] = readFileSync(started, "utf8").split(" ").map(Number)
        assert.deepStrictEqual([getPriority(pid), secrets], [Math.min(19, getPriority() + 1), 0])
        if (process.platform === "linux") assert.strictEqual(kilobytes, 1_536 * 1_024)
        first.one.kill("SIGKILL")
        yield* soon(() => assert.throws(() => getPriority(pid), /ESRCH/))

        yield* rookery(["backup", backup], 0, /3 files of pictures/, env)
        bucket.objects.clear()
        yield* rookery(["restore", backup, "--replace", "--exact"], 0, /restored/, env)

        // Saves the wait until the claim of the dead process ends.
        yield* SqlClient.SqlClient.use((sql) => sql`UPDATE media_conversions SET claimed_until = now()`).pipe(
          Effect.provide(Client.operatorLayer({ url: Redacted.make(DATABASE_URL), applicationName: "test" }))
        )
        const second = yield* startOne(folder, env)
        const body = yield* soon(async () => {
          const reply = await Effect.runPromise(ask(`${second.url}/api/v1/media/${id}`, token))
          assert.notStrictEqual(reply.status, 206)
          return reply.body as { url: string }
        })
        const bytes = Buffer.from(yield* Effect.promise(async () => (await fetch(body.url)).arrayBuffer()))
        assert.deepInclude((yield* clips.streamsOf(bytes))[0], { codec_name: "h264", width: 96, nb_frames: "30" })
        const extensions = () => [...bucket.objects.keys()].map((key) => key.split(".")[1])
        yield* soon(() => assert.sameMembers(extensions(), ["jpg", "jpg", "mp4"]))
        const key = new URL(body.url).pathname.replace("/media/", "")
        assert.strictEqual(bucket.objects.get(key)!.headers["content-type"], "video/mp4")

        // Large enough for many lines of a backup. With a box of padding, it is still a whole MP4 file.
        const large = Buffer.alloc(1_000_000, bytes)
        large.writeUInt32BE(large.length - bytes.length, bytes.length)
        large.write("free", bytes.length + 4)
        bucket.objects.set(key, { ...bucket.objects.get(key)!, bytes: large })
        yield* rookery(["backup", backup, "--accept-changed-media"], 0, /3 files of pictures/, env)
        yield* rookery(["restore", backup], 0, /restored/, {
          DATABASE_URL: yield* TestCluster.database(inject("postgresUrl"))
        })
        assert.isTrue(large.equals(readFileSync(join(folder, "media", key))))
      })),
    300_000
  )
})
