/** The tests of releases that today's code may fail. An entry that no longer applies fails. */
import type { Version } from "../Releases.ts"

interface Outdated {
  readonly releases: ReadonlyArray<Version>
  /** Matches "file > name". */
  readonly tests: RegExp
  readonly why: string
}

export const outdatedTests: ReadonlyArray<Outdated> = [
  {
    releases: ["0.4"],
    tests: /^scripts\/test\/exports\.test\.ts > the exports of a package (?:keep|have a new module)/,
    why: "It computes this repository's own `exports`, which since 0.5 are a closed list and `./internal/*`"
  },
  {
    releases: ["0.4", "0.5"],
    tests: /^packages\/web\/test\/Words\.test\.ts > /,
    why: "They find tables of texts by reading source files, and compare them with the release's screens"
  },
  {
    releases: ["0.4", "0.5", "0.6"],
    tests: /^cluster\/test\/backup\/BackupFile\.test\.ts > the file of a backup is refused with a reason if/,
    why: "Its example of a later format is 3, which backups with a media pool now have"
  }
]
