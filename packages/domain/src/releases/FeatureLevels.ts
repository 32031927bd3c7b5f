/**
 * The feature level: one increasing number that tells processes and datacenters what the others understand
 * (docs/development/compatibility.md#the-feature-level).
 */

/**
 * The level that added each feature that the previous release lacks. Give a new feature the level of the version that is
 * being made. Delete a feature when `oldest` reaches its level.
 */
export const features = {
  /** 0.11 does not carry an account's removals from groups over to its successor. */
  removalsInMoves: 8,
  /** A reply from another datacenter invalidates the post that it answers, even if no counter changes. */
  announcedReplies: 8,
  /** 0.11 would show the group key of a reply's notification to every app. */
  replyGroups: 8,
  /** 0.11 chooses a runner for each origin that it repairs from. */
  repairOnOneRunner: 8,
  /** 0.11 gives all posts and pictures the machine number of its process, and its secrets have none. */
  accountMachines: 8,
  /** 0.11 neither holds its gossip back for a split, nor reads the topology after one. */
  splits: 8,
  /** 0.11 shows a comment only to its author, and keeps a narrowed post of another datacenter as wide as it was. */
  audiences: 8,
  /** 0.11 publishes a post that a keyword rule should hold or refuse, and only flags it. */
  keywordActions: 8,
  /** 0.11 lets every token of an app write custom fields. */
  protectedFields: 8,
  /** Cells of 0.11 do not take part in the import and export of groups. */
  importedGroups: 8,
  /** 0.11 takes passwords although single sign-on is required. */
  requiredSignOn: 8
} as const

export type Feature = keyof typeof features

/** The first release with each level. */
const releases: ReadonlyArray<string> = [
  "0.3 or earlier",
  "0.4",
  "0.5",
  "0.6 or 0.7",
  "0.8",
  "0.9",
  "0.10",
  "0.11",
  "0.12"
]

/** The level of this program. */
export const current: number = releases.length - 1

/** The level of the previous release. No process with a lower level may run beside this program. */
export const oldest: number = 7

export const has = (level: number, feature: Feature): boolean => level >= features[feature]

export const releaseOf = (level: number): string => releases[level] ?? "a later release"

/** For operators, such as "7 (0.11)". */
export const describe = (level: number): string => `${level} (${releaseOf(level)})`
