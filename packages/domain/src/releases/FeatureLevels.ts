/**
 * The feature level: one increasing number that tells processes and datacenters what the others understand
 * (docs/development/compatibility.md#the-feature-level).
 */

/**
 * The level that added each feature that the previous release lacks. Give a new feature the level of the version that is
 * being made, and add that version to `releases` if it is the first. Delete a feature when `oldest` reaches its level.
 */
export const features = {
  /** Knows which sanctions and entries of the moderation log are an app's, and copies that between datacenters. */
  appModeration: 7,
  /** Writes hashtags and search words with one letter for its variants, so that stored ones can be converted. */
  letterVariants: 7,
  /** Sends the requests of an app to the datacenters that it has chosen for its accounts. */
  chosenDatacenters: 7,
  /** Reserves the former names of accounts, and keeps the mentions of those names in an edit. */
  renames: 7,
  /** Signs the URLs of pictures and clips that are not in an open post, so that unsigned ones can be refused. */
  signedPictures: 7,
  /** Fronts announce changed notifications on the bus, so that other fronts can cache unread counts. */
  announcedNotifications: 7,
  /** Members of a cluster prove its secret when they connect. */
  memberProof: 7,
  /** A process reports its topology under its name, so one that reports none can be told from its lease. */
  namedReaders: 7
} as const

export type Feature = keyof typeof features

/** The first release with each level. */
const releases: ReadonlyArray<string> = ["0.3 or earlier", "0.4", "0.5", "0.6 or 0.7", "0.8", "0.9", "0.10", "0.11"]

/** The level of this program. */
export const current: number = releases.length - 1

/** The level of the previous release. No process with a lower level may run beside this program. */
export const oldest: number = 6

export const has = (level: number, feature: Feature): boolean => level >= features[feature]

export const releaseOf = (level: number): string => releases[level] ?? "a later release"

/** For operators, such as "6 (0.10)". */
export const describe = (level: number): string => `${level} (${releaseOf(level)})`
