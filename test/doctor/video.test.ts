import { assert, it } from "@effect/vitest"
import * as MediaChecks from "@rookery/cluster/doctor/MediaChecks"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { makeClips } from "../video/MakeClips.ts"

it.live("warns of an ffmpeg that lacks the filters for HDR", () =>
  Effect.scoped(Effect.gen(function*() {
    const { folder, programs } = yield* makeClips
    const findingWithout = (filter: string) => {
      for (const name of ["ffmpeg", "ffprobe"] as const) {
        const command = `LD_LIBRARY_PATH='${programs.env["LD_LIBRARY_PATH"] ?? ""}' '${programs[name]}' "$@"`
        writeFileSync(join(folder, name), `#!/bin/sh\n${command} | grep -v ' ${filter} '\n`, { mode: 0o700 })
      }
      return MediaChecks.video(join(folder, "ffmpeg"), folder)[0]!.run
    }
    assert.include(yield* findingWithout("zscale"), { status: "ok" })
    const { message, status } = yield* findingWithout("lutrgb")
    assert.strictEqual(status, "warning")
    assert.include(message, "cannot map the tones of HDR")
  })), 120_000)
