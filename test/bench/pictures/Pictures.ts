/** Measures the CPU time and memory of converting one uploaded picture, each in a new process. */
import * as Picture from "@rookery/front/features/media/pictures/Picture"
import { defaultLimits } from "@rookery/front/Settings"
import { Effect } from "effect"
import { readFile } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import type { Bench } from "../harness/Bench.ts"
import * as ChildTask from "../harness/ChildTask.ts"
import { peakMegabytes, requirePeakMemory } from "../harness/PeakMemory.ts"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import { heicEncoder, type Sample, writeSamples } from "./Samples.ts"

interface Cost {
  readonly name: string
  readonly fileMegabytes: number
  readonly cpuSeconds: number
  /** Growth of the peak of resident memory. */
  readonly megabytes: number
}

const convert = async ({ name, path }: Sample): Promise<Cost> => {
  const file = await readFile(path)
  const [cpu, before] = [process.cpuUsage(), process.memoryUsage.rss() / 1e6]
  await Effect.runPromise(Picture.prepare(file, defaultLimits.picturePixelsMax))
  const { system, user } = process.cpuUsage(cpu)
  const megabytes = peakMegabytes(process.pid)! - before
  return { name, fileMegabytes: file.length / 1e6, cpuSeconds: (system + user) / 1e6, megabytes }
}

export const pictureChild = "picture-child"

export const runPictureChild = (): Promise<number> => ChildTask.serve(convert)

const measure = (sample: Sample) => Effect.scoped(Effect.flatten(ChildTask.start<Cost>(pictureChild, sample)))

export const pictures: Bench = {
  name: "pictures",
  about: "CPU time and memory of converting large pictures. HEIC needs heif-enc",
  options: {},
  run: () =>
    Effect.gen(function*() {
      yield* requirePeakMemory
      const folder = yield* temporaryFolder
      yield* say(`generating pictures${heicEncoder() === undefined ? "; no HEIC, since heif-enc is missing" : ""}`)
      const costs = yield* Effect.forEach(yield* Effect.promise(() => writeSamples(folder)), measure)
      return {
        tables: [{
          title: "One picture in a new process",
          columns: ["picture", "file, MB", "CPU time, s", "peak memory, MB"],
          rows: costs.map((cost) => [cost.name, cost.fileMegabytes, cost.cpuSeconds, cost.megabytes])
        }],
        charts: [],
        goals: [],
        data: costs
      }
    })
}
