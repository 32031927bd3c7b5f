/**
 * Simulates many people who like one post, each once. Some of them take the like back. At the end it compares the
 * results.
 */
import * as Client from "@rookery/store/db/Client"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"

export interface Act {
  readonly person: number
  readonly liked: boolean
}

/** People are numbers. A person whose like was acknowledged may take it back once. */
export const makeCrowd = (people: number, unlikeShare: number, seed: number) => {
  const random = Seeded.make(seed)
  const likers: Array<number> = []
  const liking = new Set<number>()
  let next = 0
  let unsure = 0
  const takeLiker = (): number => {
    const at = random.int(likers.length)
    const person = likers[at]!
    likers[at] = likers[likers.length - 1]!
    likers.pop()
    return person
  }
  return {
    /** Returns undefined when everybody has liked the post. */
    next: (): Act | undefined => {
      if (likers.length > 0 && random.chance(unlikeShare)) return { person: takeLiker(), liked: false }
      return next < people ? { person: next++, liked: true } : undefined
    },
    recordOutcome: ({ liked, person }: Act, isGood: boolean): void => {
      if (!isGood) unsure++
      else if (!liked) liking.delete(person)
      else {
        liking.add(person)
        likers.push(person)
      }
    },
    /** People whose like should exist, according to the acknowledgements. */
    liking: (): ReadonlySet<number> => liking,
    /** Number of acts whose result is unknown. */
    unsure: () => unsure
  }
}
export type Crowd = ReturnType<typeof makeCrowd>

/** The likes of one post according to the database, the API and the acknowledgements. */
export interface Truth {
  readonly counter: number
  readonly set: number
  readonly api: number
  readonly acknowledged: number
  readonly unsure: number
  /** True if the likes in the database are by the expected people. */
  readonly isSameSet: boolean
}

/** True if all sources agree. An act with an unknown result may have happened or not. */
export const isExact = ({ acknowledged, api, counter, isSameSet, set, unsure }: Truth): boolean =>
  counter === set && api === set && (unsure === 0 ? isSameSet : Math.abs(set - acknowledged) <= unsure)

export const countsOf = (postgresUrl: string, post: bigint) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const [counter] = yield* sql<{ likes: number }>`SELECT likes FROM post_counts WHERE post_id = ${post}`
    const rows = yield* sql<{ account: bigint }>`SELECT account FROM likes WHERE post_id = ${post}`
    return { counter: counter?.likes ?? 0, accounts: new Set(rows.map((row) => row.account)) }
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(postgresUrl), applicationName: "bench" })))
