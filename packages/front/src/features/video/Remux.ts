/**
 * The converter of a server without ffmpeg. It copies streams that browsers play into a new container, and refuses all
 * others. Each file gets a thread, which can be stopped and returns its memory.
 */
import { Effect } from "effect"
import { Worker } from "node:worker_threads"
import * as Converter from "./Converter.ts"
import type { VideoSettings } from "./VideoSettings.ts"

export interface Task extends Converter.Source {
  /** Without it, the thread only inspects the source. */
  readonly target: string | undefined
  readonly niceness: number
}

export type Result = Converter.Facts | { readonly reason: string }

/** The heap holds the indexes of the two files. It is a part of the front, so it gets less than ffmpeg does. */
const heapMegabytesMax = 384

const run = (task: Task, secondsMax: number): Effect.Effect<Converter.Facts, Converter.NotAClip> =>
  Effect.acquireUseRelease(
    Effect.sync(() =>
      new Worker(new URL("./remuxThread.ts", import.meta.url), {
        name: "remux",
        workerData: task,
        resourceLimits: { maxOldGenerationSizeMb: heapMegabytesMax, maxYoungGenerationSizeMb: 4 }
      })
    ),
    (thread) =>
      Effect.callback<Converter.Facts, Converter.NotAClip>((resume) => {
        thread.once(
          "message",
          (result: Result) =>
            resume("reason" in result ? Effect.fail(new Converter.NotAClip(result.reason)) : Effect.succeed(result))
        )
        thread.on("error", (error: NodeJS.ErrnoException) =>
          resume(
            error.code === "ERR_WORKER_OUT_OF_MEMORY"
              ? Effect.fail(Converter.needsTooMuchMemory(heapMegabytesMax))
              : Effect.die(error)
          ))
        thread.once("exit", () => resume(Effect.fail(Converter.damaged())))
      }).pipe(
        Effect.timeoutOrElse({ duration: secondsMax * 1_000, orElse: () => Effect.fail(Converter.tooSlow(secondsMax)) })
      ),
    (thread) => Effect.promise(() => thread.terminate())
  )

const names = { matroska: "WebM", aac: "raw AAC", ogg: "Ogg", flac: "FLAC", wav: "WAV" }

export const make = ({ niceness, secondsMax }: VideoSettings): Converter.Converter => ({
  inspect: (source) => {
    if (source.format !== "mov" && source.format !== "mp3") {
      return Effect.fail(Converter.needsFfmpeg(names[source.format]))
    }
    const task = { ...source, target: undefined, niceness: Math.min(niceness, Converter.inspectNicenessMax) }
    return Effect.map(run(task, Converter.inspectSecondsMax), (facts) => ({ facts }))
  },
  convert: (source, target) => run({ ...source, target, niceness }, secondsMax)
})
