/** Commands and the disk of the embedded database. That of another Postgres cannot be seen from here. */
import type { Configuration } from "@rookery/config/Load"
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import * as Derive from "../programs/Derive.ts"
import { AdminError } from "./AdminError.ts"

const lookMillis = 100

/** Stops an import at the reserve. It must be one that can be interrupted and run again. */
export const stopImport =
  (configuration: Configuration) => <A, E, R>(work: Effect.Effect<A, E, R>): Effect.Effect<A, E | AdminError, R> => {
    const { databaseFolder } = Derive.disks(configuration)
    if (databaseFolder === undefined) return work
    const look = Effect.mapError(
      Disk.requireRoom(databaseFolder, 0, configuration),
      ({ message }) => new AdminError({ message: `${message}; free some space, and run the same command to continue` })
    )
    const watch = Effect.andThen(Effect.repeat(Effect.delay(look, lookMillis), { while: () => true }), Effect.never)
    return Effect.andThen(look, Effect.raceFirst(work, watch))
  }

/** For a database that does not answer. Returns an error that names its disk, if that is full. */
export const blame = (configuration: Configuration): Effect.Effect<AdminError | undefined> => {
  const { databaseFolder } = Derive.disks(configuration)
  if (databaseFolder === undefined) return Effect.undefined
  const message = `the database in ${databaseFolder} does not answer, and ${Disk.advice}`
  return Effect.match(Disk.spaceOf(databaseFolder, configuration), {
    onSuccess: ({ freeBytes }) => freeBytes < Disk.exhaustedBelowBytes ? new AdminError({ message }) : undefined,
    // The caller has an error to show anyway.
    onFailure: () => undefined
  })
}
