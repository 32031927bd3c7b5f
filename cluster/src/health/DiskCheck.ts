/** Measures the disks that this process writes to. It also sets the level that `/ready` and errors show. */
import type { Configuration } from "@rookery/config/Load"
import * as Problems from "@rookery/domain/health/Problems"
import * as Disk from "@rookery/observe/Disk"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect } from "effect"
import * as Derive from "../programs/Derive.ts"
import type { Check } from "./Check.ts"

/** Refused uploads leave more than the reserve. So a disk counts as full once a large picture does not fit. */
const pictureBytes = 40 * Disk.megabyte

const isFull = ({ freeBytes, reserveBytes }: Disk.Space): boolean =>
  freeBytes < Math.max(Disk.exhaustedBelowBytes, reserveBytes + Math.min(reserveBytes, pictureBytes))

/** The owner of a large disk needs more notice than twice the reserve gives. */
const isLow = ({ freeBytes, reserveBytes, totalBytes }: Disk.Space): boolean =>
  freeBytes < Math.max(2 * reserveBytes, Math.min(totalBytes / 20, 5_120 * Disk.megabyte))

const problemsOf = (folder: string, space: Disk.Space): ReadonlyArray<Problems.Problem> => {
  const facts = { folder, freeBytes: space.freeBytes, reserveBytes: space.reserveBytes }
  if (isFull(space)) return [Problems.make("disk-full", facts, folder)]
  return isLow(space) ? [Problems.make("disk-low", facts, folder)] : []
}

export const make = (configuration: Configuration, takesUploads: boolean): Check => {
  const { databaseFolder, mediaFolder } = Derive.disks(configuration)
  const workFolder = takesUploads && configuration.videoMaxBytes > 0 ? Derive.videoWorkFolder(configuration) : undefined
  const folders = [databaseFolder, mediaFolder, workFolder].filter((folder) => folder !== undefined)
  const run = Effect.gen(function*() {
    const disks = new Map<number, readonly [string, Disk.Space]>()
    for (const folder of folders) {
      const space = yield* Disk.spaceOf(folder, configuration)
      Metrics.diskFree.at(folder).value = space.freeBytes
      if (!disks.has(space.device)) disks.set(space.device, [folder, space])
    }
    const all = [...disks.values()]
    const isExhausted = all.some(([folder, { freeBytes }]) =>
      folder === databaseFolder && freeBytes < Disk.exhaustedBelowBytes
    )
    Disk.setLevel(isExhausted ? "exhausted" : all.some(([, space]) => isFull(space)) ? "reserve" : "fine")
    const found = all.flatMap(([folder, space]) => problemsOf(folder, space))
    return Disk.hasDatabaseFailed() && !isExhausted ? [...found, Problems.make("database-full", {}, "database")] : found
  })
  return { name: "disk", title: "Disk space", fine: "well above the reserve", needs: "nothing", run }
}
