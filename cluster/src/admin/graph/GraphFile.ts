/**
 * Reads follow graphs whose accounts are numbers below 2^53. Kept for programs written against earlier releases
 * Rookery itself uses `GraphSource.ts`.
 */
import type { BrokenLine } from "../tables/BrokenLines.ts"
import * as GraphSource from "./GraphSource.ts"

export type { BrokenLine } from "../tables/BrokenLines.ts"

export interface Edge {
  /** Line number, from 1. */
  readonly line: number
  readonly follower: number
  readonly followee: number
}

/** Result of a first pass through the whole file. */
export type Survey = Pick<GraphSource.Source, "hash" | "lines" | "edges" | "broken" | "firstBroken">

/** Larger numbers are not exact integers. */
const NUMBER_MAX = Number.MAX_SAFE_INTEGER
const SHOWN_MAX = 80
const BATCH = 10_000

export const survey = (file: string): Promise<Survey> => GraphSource.read(file)

/** Yields the edges in order, starting at line `from`. Skips comments, empty lines and broken lines. */
export async function* edges(file: string, from: number): AsyncGenerator<Edge> {
  for await (const batch of (await GraphSource.read(file)).follows(from, BATCH)) {
    for (const { followee, follower, line } of batch) {
      const parsed = parseLine(line, `${follower} ${followee}`)
      if (parsed !== undefined && "follower" in parsed) yield parsed
    }
  }
}

/** Returns an edge, or what is wrong with the line. Undefined for a comment or an empty line. */
export const parseLine = (line: number, text: string): Edge | BrokenLine | undefined => {
  const words = text.trim().split(/\s+/)
  if (words[0] === "" || words[0]?.startsWith("#")) return undefined
  const wrong = (reason: string): BrokenLine => ({ line, text: text.trim().slice(0, SHOWN_MAX), reason })
  if (words.length !== 2) {
    return wrong(`${words.length === 1 ? "one word" : `${words.length} words`} instead of two numbers`)
  }
  const [follower, followee] = words.map(accountNumber)
  if (follower === undefined || followee === undefined) return wrong("not two whole numbers of 0 or more")
  if (follower === followee) return wrong("an account cannot follow itself")
  return { line, follower, followee }
}

const accountNumber = (word: string): number | undefined => {
  const number = /^[0-9]{1,16}$/.test(word) ? Number(word) : NaN
  return number <= NUMBER_MAX ? number : undefined
}
