/** A server with the 2 GB that the manual recommends, its Postgres included, gets the costliest uploads at once. */
import { assert, it } from "@effect/vitest"
import { defaultLimits } from "@rookery/front/Settings"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { peakMegabytes } from "../bench/harness/PeakMemory.ts"
import * as MemoryLimit from "../bench/peak/MemoryLimit.ts"
import { makeToken, startOne } from "../cluster/One.ts"
import { sendFile } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { makeClips } from "../video/MakeClips.ts"
import * as LargePictures from "./LargePictures.ts"

/** Makes a PNG or GIF as large as an upload may be, so that waiting uploads fill their memory too. */
const padded = (file: Buffer): Buffer =>
  file.includes("ftyp") ? file : Buffer.concat([file], defaultLimits.uploadBytesMax)

it.live("no allowed uploads kill a server with 2 GB", ({ skip }) =>
  Effect.scoped(Effect.gen(function*() {
    const limit = yield* Effect.catch(MemoryLimit.make(2e9), (reason) => Effect.sync(() => skip(reason)))
    const clips = yield* makeClips
    yield* clips.ffmpeg("-f lavfi -i color=red:8192x4320:r=5:d=1 -c:v libx264 -preset ultrafast 8k.mp4")
    const files = { ...yield* Effect.promise(LargePictures.make), "a video in 8K": yield* clips.read("8k.mp4") }

    const [DATA_DIR, joining] = [yield* Program.folder, join(clips.folder, "join.cjs")]
    writeFileSync(joining, `require("node:fs").writeFileSync("${limit.processesFile}", String(process.pid))`)
    const { one, url } = yield* startOne(DATA_DIR, {
      ...clips.settings,
      // The two choices of scripts/launch.mjs that matter for memory.
      NODE_OPTIONS: `--require ${joining} --max-semi-space-size=32`,
      MALLOC_MMAP_THRESHOLD_: `${2 ** 20}`
    })
    const tokens = yield* Effect.forEach(["ann", "bob", "cat"], (name) => makeToken({ DATA_DIR }, name))

    // On a slow machine, the last ones wait too long for their turn.
    const upload = ([name, file]: [string, Buffer], n: number) =>
      sendFile(`${url}/api/v1/media`, tokens[n % tokens.length]!, padded(file)).pipe(
        Effect.repeat({ while: ({ status }) => status === 503, times: 5 }),
        Effect.map(({ body, status }) => `${name}: ${status === 422 ? body.error : status < 300 ? "accepted" : status}`)
      )
    const results = yield* Effect.forEach(Object.entries(files), upload, { concurrency: "unbounded" })
    assert.deepStrictEqual(results.filter((result) => !result.endsWith("accepted")), [
      "a deep HEIC: Validation failed: File: The picture needs too much memory to convert (maximum is 700 MB)"
    ])
    console.log(`The server's peak memory was ${Math.round(peakMegabytes(one.pid)!)} MB`)
    one.kill("SIGTERM")
    assert.strictEqual((yield* one.ended).code, 0)
  })), 900_000)
