/** Compares what a release did with what today's code does, and lists what is meant to differ. */
import { isDeepStrictEqual } from "node:util"
import type { Version } from "../Releases.ts"

interface Intended {
  readonly releases: ReadonlyArray<Version>
  /** Matches the path of a value: "scenario/step.body.field" or "SETTING text". */
  readonly where: RegExp
  readonly why: string
}

/** Each entry is a break of a promise, or the correction of a wrong result. It also belongs in the changelog. */
const intended: Readonly<Record<"requests" | "settings", ReadonlyArray<Intended>>> = {
  requests: [
    {
      releases: ["0.5"],
      where: /^hiding\/deleted\.body\.descendants$/,
      why: "a hidden branch stays hidden when its first reply is deleted"
    },
    { releases: ["0.5"], where: /^hiding\/blocked\./, why: "a block holds for the whole thread" },
    { releases: ["0.5"], where: /^hiding\/moderator\./, why: "a group's moderators reply under every policy" },
    { releases: ["0.5"], where: /^hiding\/log\.body\./, why: "a deletion is no operator's suspension" },
    {
      releases: ["0.1"],
      where: /\.(?:application|indexable)$/,
      why: "these were constants, and now tell the truth"
    },
    {
      releases: ["0.1", "0.2"],
      where: /\.quote_approval$/,
      why: "posts can be quoted"
    },
    {
      releases: ["0.2"],
      where: /\.for_limited_accounts$/,
      why: "accounts can be limited, and the default is Mastodon's"
    },
    {
      releases: ["0.1", "0.2"],
      where: /^edits\/no (?:language\.body\.language|text\.status|text\.body)$/,
      why: "an edit keeps the language, and needs no text"
    },
    {
      releases: ["0.3"],
      where: /^edits\/no warning\.body\.(?:spoiler_text|sensitive)$|^polls\/edit without it\.body\.poll$/,
      why: "an edit with a text removes what it leaves out, as in Mastodon and the earlier releases"
    }
  ],
  settings: [
    {
      releases: ["0.1"],
      where: /^RUNNER_PORT$/,
      why: "the old default was among the ports of outgoing connections"
    },
    { releases: ["0.1", "0.2"], where: /^MEDIA_MAX_BYTES$/, why: "photos of phones are larger than 16 MB" }
  ]
}

interface Difference {
  readonly path: string
  readonly released: unknown
  readonly today: unknown
}

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null

/** Objects may have more keys today. */
const between = (released: unknown, today: unknown, path: string): Array<Difference> => {
  const isComparable = isRecord(released) && isRecord(today) &&
    (!Array.isArray(released) || released.length === today["length"])
  if (!isComparable) return isDeepStrictEqual(released, today) ? [] : [{ path, released, today }]
  return Object.keys(released).flatMap((key) => between(released[key], today[key], path ? `${path}.${key}` : key))
}

/** Returns a line for each difference that is not intended, and for each entry that no longer applies. */
export const surprises = (kind: keyof typeof intended, version: Version, released: object, today: object) => {
  const found = between(released, today, "")
  const entries = intended[kind].filter(({ releases }) => releases.includes(version))
  return [
    ...found.filter(({ path }) => !entries.some(({ where }) => where.test(path)))
      .map((one) => `${one.path}: ${JSON.stringify(one.released)} became ${JSON.stringify(one.today)}`),
    ...entries.filter(({ where }) => !found.some(({ path }) => where.test(path))).map(({ why }) => `no longer: ${why}`)
  ]
}
