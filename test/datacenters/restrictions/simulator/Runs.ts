/** Plays the story of the run's seed, and further ones for `ROOKERY_ORACLE_SECONDS`. */
import { assert, inject } from "@effect/vitest"
import { Effect } from "effect"
import * as Story from "./Story.ts"

const firstSeed = inject("oracleSeed")
const millis = inject("oracleSeconds") * 1_000

/** Starting three cells costs as much as two rounds, so a long run has longer stories. */
const roundsPerStory = millis === 0 ? 1 : 5

/** A story without these would prove nothing. */
const essentials = [
  "searches for a forbidden text",
  "private texts received",
  "posts that had to arrive",
  "comment",
  "narrow to private"
]

export const limitMillis = millis + 900_000

export const play = Effect.fnUntraced(function*(rowMillis, more = {}) {
  const deadline = Date.now() + millis
  for (let seed = firstSeed; seed === firstSeed || Date.now() < deadline; seed++) {
    const tally = yield* Story.play({ ...more, seed, firstSeed, rowMillis, goesOn: (round) => round < roundsPerStory })
    console.log(`restrictions: seed ${seed}`, JSON.stringify(tally))
    assert.containsAllKeys(tally, essentials)
  }
})
