/** Brings a server into the state of one that has run for days, with visits that have no pauses. */
import * as Notification from "@rookery/domain/notifications/Notification"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { setTimeout as sleep } from "node:timers/promises"
import { query } from "../clients/Query.ts"
import { say } from "../cluster/BenchCluster.ts"
import * as Steps from "../day/Steps.ts"
import * as Visitor from "./Visitor.ts"

/** Enough for the server to batch its reads. */
const usualAtOnce = 24
/** A step that load shedding has refused is repeated, each time after a second. */
const triesMax = 30
/** Whole visits, so that V8 has compiled their code. */
const wholeVisitsMax = 2_000

const withRetries = async (step: Steps.Step, visit: Steps.Visit, tries = 1): Promise<unknown> => {
  try {
    return await step(visit)
  } catch (error) {
    if (!(error instanceof Visitor.Failed) || error.status !== 503 || tries === triesMax) throw error
    await sleep(1_000)
    return withRetries(step, visit, tries + 1)
  }
}

/** Each of `people` visits once. A visit that is not whole ends after the second page. */
export const visitAll = Effect.fnUntraced(
  function*(
    port: number,
    people: ReadonlyArray<number>,
    random: Seeded.Seeded,
    isWhole: boolean,
    atOnce: number = usualAtOnce
  ) {
    const { close, send } = Visitor.pool(port)
    yield* Effect.addFinalizer(() => Effect.sync(close))
    const visitOne = async (person: number): Promise<void> => {
      const visit = Visitor.visitOf({ port, person, random, send, acceptsCompression: isWhole })
      await withRetries(Steps.open, visit)
      if (visit.home.length === 0) return
      for (const step of isWhole ? Steps.later(random) : [Steps.nextPage]) await withRetries(step, visit)
    }
    yield* Effect.forEach(people, (person) => Effect.promise(() => visitOne(person)), {
      concurrency: atOnce,
      discard: true
    })
  },
  Effect.scoped
)

/** Everybody has read their notifications. The loader writes no markers. */
export const setMarkers = (postgresUrl: string) =>
  query(
    postgresUrl,
    `INSERT INTO markers AS m (account, timeline, last_read_id)
     SELECT account, ${Notification.markerTimelines.indexOf("notifications")}, max(id) FROM notifications GROUP BY 1
     ON CONFLICT (account, timeline) DO UPDATE SET last_read_id = excluded.last_read_id
     WHERE m.last_read_id < excluded.last_read_id`
  )

/** Everybody opens the app and reads the second page. These are the requests that load a person's own state. */
export const everybody = Effect.fnUntraced(function*(port: number, people: number, seed: number) {
  yield* say(`${people} people visit once`)
  const random = Seeded.make(seed)
  yield* visitAll(port, Seeded.shuffled(random, Array.from({ length: people }, (_, i) => i)), random, false)
})

export const wholeVisits = (port: number, people: number, seed: number) => {
  const random = Seeded.make(seed)
  return visitAll(
    port,
    Array.from({ length: Math.min(people, wholeVisitsMax) }, () => random.int(people)),
    random,
    true
  )
}
