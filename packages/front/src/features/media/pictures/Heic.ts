/**
 * Decodes HEIC, which sharp cannot. The decoder is WebAssembly and takes seconds, so each picture gets a thread. Its
 * memory never shrinks, and is returned when the thread ends.
 */
import type { Size } from "@rookery/domain/media/Media"
import { Worker } from "node:worker_threads"
import { damaged, NotAPicture, secondsMax, tooSlow } from "./PictureLimits.ts"

export interface Task {
  readonly file: Uint8Array
  /** What the header states, for which memory is reserved. A larger picture is damaged. */
  readonly pixelsMax: number
}

/** Upright pixels in the file's colour space, with one byte for each channel. */
export interface Decoded extends Size {
  readonly data: Uint8Array
  readonly channels: 3 | 4
}

/** The pixels, or the reason for a refusal. */
export type Result = Decoded | { readonly reason: string }

/** Rejects with `NotAPicture` if the file is at fault. */
export const decode = async (task: Task, signal: AbortSignal): Promise<Decoded> => {
  signal.throwIfAborted()
  const thread = new Worker(new URL("./heicThread.ts", import.meta.url), { name: "heic", workerData: task })
  let timer: NodeJS.Timeout | undefined
  try {
    const result = await new Promise<Result>((resolve, reject) => {
      timer = setTimeout(() => reject(tooSlow()), secondsMax * 1_000)
      signal.addEventListener("abort", () => reject(signal.reason))
      thread.once("message", resolve).once("error", reject).once("exit", () => reject(damaged()))
    })
    if ("reason" in result) throw new NotAPicture(result)
    return result
  } finally {
    clearTimeout(timer)
    await thread.terminate()
  }
}
