/** How the fronts of `rookery start` differ from those of a cluster, in one process and with `--fronts`. */
import type { Configuration } from "@rookery/config/Load"
import type { FrontSettings } from "@rookery/front/Settings"
import * as Derive from "./Derive.ts"
import * as PushTokenSecret from "./PushTokenSecret.ts"

/** `rookery start --fronts` sets this variable for its runner and fronts, to the number of fronts. */
export const partOfServer = "ROOKERY_PART_OF_SERVER"

export const isPartOfServer: boolean = process.env[partOfServer] !== undefined

export const frontCount: number = Number(process.env[partOfServer]) || 1

/** The `EXTRA_HOST` of one of several fronts, counted from 1. */
export const hostOfFront = (number: number): string => `127.0.1.${number}`

/**
 * The password grant is allowed, so that people can try any client. `shutdownDelayMillis` does not apply, since no
 * front stays for the clients. The secret for push is kept in the data folder.
 */
export const front = (configuration: Configuration, frontId: string): FrontSettings => {
  const passwordGrant = configuration.passwordGrant ?? true
  const derived = Derive.front({ ...configuration, passwordGrant, shutdownDelayMillis: 0 }, frontId)
  return { ...derived, pushTokenSecret: derived.pushTokenSecret ?? PushTokenSecret.inFolder(configuration.dataDir) }
}
