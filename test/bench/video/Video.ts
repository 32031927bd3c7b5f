/**
 * Measures home reads and the server's memory while large videos are uploaded and converted.
 *
 * Memory excludes ffmpeg. Baseline: the reads alone.
 */
import { ensureServers } from "@rookery/cluster/servers/Debian"
import type { Clips } from "@rookery/testkit/Clips"
import { Effect } from "effect"
import { mkdir, stat } from "node:fs/promises"
import { join } from "node:path"
import { makeClips } from "../../video/MakeClips.ts"
import { say } from "../cluster/BenchCluster.ts"
import { type Bench, type BenchOptions, type Report, whole } from "../harness/Bench.ts"
import * as ChildTask from "../harness/ChildTask.ts"
import { readBeside, readEveryMillis, summaryOf } from "../neighbours/ReadBeside.ts"
import * as Server from "../neighbours/Server.ts"
import * as TestData from "../neighbours/TestData.ts"
import { uploadChild, type UploadPlan, type UploadResult } from "./Uploader.ts"

const MB = 2 ** 20

/** Noise at 100 Mbit/s, in 720p. It is turned, so the server must encode it again. */
const makeVideo = Effect.fnUntraced(function*(clips: Clips, megabytes: number) {
  const noise = "-f lavfi -i testsrc2=1280x720:r=30:d=1,noise=alls=20:allf=t -f lavfi -i sine=d=1"
  yield* clips.ffmpeg(`${noise} -c:v libx264 -preset ultrafast -b:v 100M -maxrate 100M -bufsize 10M second.mov`)
  // ffmpeg stops a frame or two after this size.
  yield* clips.ffmpeg(
    `-stream_loop -1 ${clips.turning("second.mov")} -fs ${Math.round((megabytes - 1.5) * MB)} large.mov`
  )
  return join(clips.folder, "large.mov")
})

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const [count, megabytes] = [whole(options, "count", 10), whole(options, "megabytes", 99)]
  if (count < 1 || count > 100 || megabytes < 2) throw new RangeError("--count is 1 to 100, and --megabytes 2 or more")
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  yield* ensureServers(["ffmpeg"], console.log)
  yield* say("preparing the video and the database")
  const clips = yield* makeClips
  const path = yield* makeVideo(clips, megabytes)
  const { size } = yield* Effect.promise(() => stat(path))
  const testData = yield* TestData.prepare(options)
  const { VIDEO_NICENESS: _, ...settings } = clips.settings
  const server = yield* Server.start(testData, options, undefined, settings)
  const [reader, ...others] = testData.people.map(({ token }) => token)

  yield* say("reading alone")
  const normal = yield* readBeside(server, reader!, Effect.sleep(options.seconds * 1_000))
  yield* say(`reading beside ${count} uploads of ${(size / MB).toFixed(1)} MB`)
  const megabits = whole(options, "megabits", 100)
  const plan: UploadPlan = { port: server.port, tokens: others.slice(0, count), path, megabits }
  const busy = yield* readBeside(server, reader!, yield* ChildTask.start<Array<UploadResult>>(uploadChild, plan))

  const last = (key: "acceptedMillis" | "readyMillis") => Math.max(...busy.result.map((upload) => upload[key]))
  const phases = {
    "normal": summaryOf(normal.reads),
    "until all are uploaded": summaryOf(busy.reads.filter(({ at }) => at <= last("acceptedMillis"))),
    "until all are converted": summaryOf(busy.reads)
  }
  const failures = busy.result.flatMap(({ failure }) => failure ?? [])
  const relative = (what: string, value: number, max: number) => ({
    what,
    goal: `< ${max}`,
    measured: value.toFixed(2),
    isMet: value < max
  })
  return {
    tables: [{
      title: `Home reads beside ${count} uploads of ${(size / MB).toFixed(1)} MB`,
      columns: ["phase", "seconds", "p50 ms", "p99 ms", "failed"],
      rows: Object.entries(phases).map(([name, { failed, p50, p99, reads }]) => [
        name,
        reads * readEveryMillis / 1_000,
        p50,
        p99,
        failed
      ])
    }, {
      title: "Peak resident memory of the server, without ffmpeg",
      columns: ["phase", "MB"],
      rows: [["normal", normal.bytes / MB], ["beside the videos", busy.bytes / MB]]
    }],
    charts: [],
    goals: [
      relative("home p99 relative to normal", phases["until all are converted"].p99 / phases.normal.p99, 3),
      relative("server memory relative to normal", busy.bytes / normal.bytes, 1.5),
      { what: "videos that failed", goal: "0", measured: failures[0] ?? "0", isMet: failures.length === 0 }
    ],
    data: { size, megabits, phases, uploads: busy.result, bytes: { normal: normal.bytes, busy: busy.bytes } }
  } satisfies Report
})

export const video: Bench = {
  name: "video",
  about: "home reads and the server's memory while large videos are uploaded and converted",
  options: {
    count: "videos that are uploaded at the same time, each by another person (10)",
    megabytes: "size of each (99)",
    megabits: "speed of each upload, per second; 0 for no limit (100)"
  },
  run
}
