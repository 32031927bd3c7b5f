/** Chooses the files of a hunt, and of each of its rounds. */
import { findTests, makeFinder } from "./Needs.ts"
import { WORKERS } from "./Tiers.ts"

/** Files that lately failed by chance, five at most. Remove one when its cause is fixed and a hunt has passed. */
export const FLAKY_FILES: ReadonlyArray<string> = [
  "test/apps/import.release.test.ts",
  "test/datacenters/everyRoute/everyRoute.test.ts",
  "test/datacenters/inProcess.test.ts",
  "test/datacenters/processes.release.test.ts",
  "test/faults/front.test.ts"
]

/** Each round has its own seed. In shorter ones, workers would mostly wait for the longest file. */
const ROUND_SECONDS = 420
/** Assumed for a file that is too short for `durations.json`. */
const SHORT_FILE_SECONDS = 5

/** The flaky files, then the random and browser tests of all tiers. Those are shuffled, so that short hunts differ. */
export const candidates = (root: string): Array<string> => {
  const needsOf = makeFinder(root)
  const shuffled = findTests(root)
    .map((path) => ({ path, rank: Math.random(), ...needsOf([path]) }))
    .filter(({ isRandom, programs }) => isRandom || programs.has("chromium") || programs.has("firefox-esr"))
    .sort((a, b) => a.rank - b.rank)
  return [...new Set([...FLAKY_FILES, ...shuffled.map(({ path }) => path)])]
}

/**
 * The files that have run least often, as many as their recorded `durations` let end in time. `runs` counts the runs of
 * each file so far, and its order breaks ties.
 */
export const nextRound = (
  runs: ReadonlyMap<string, number>,
  durations: Readonly<Record<string, number>>,
  secondsLeft: number
): Array<string> => {
  const round: Array<string> = []
  let workerSeconds = WORKERS * Math.min(ROUND_SECONDS, secondsLeft)
  for (const [path] of [...runs].sort(([, a], [, b]) => a - b)) {
    const seconds = durations[path] ?? SHORT_FILE_SECONDS
    if (seconds > Math.min(secondsLeft, workerSeconds)) continue
    round.push(path)
    workerSeconds -= seconds
  }
  return round
}
