/** Plays visits at a fixed rate. Each person uses the fronts of their own cell, round robin. */
import type * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect } from "effect"
import * as Words from "../archive/Words.ts"
import type { Person } from "../cells/Population.ts"

export interface Plan {
  readonly people: ReadonlyArray<Person>
  readonly portOf: (person: Person) => number
  readonly random: Seeded.Seeded
  readonly visits: number
  readonly visitsPerSecond: number
  /** The pause after each request of a visit. */
  readonly pauseMillis: number
  readonly hasWrites: boolean
}

export interface Sample {
  /** By `performance.now()`. */
  readonly startedAt: number
  readonly millis: number
  readonly isPartial: boolean
}

interface Status {
  readonly id: string
  readonly account: { readonly id: string }
}

/** Sends a request below `/api/v1/`; with `json` it is a POST. Fails unless the status is 200. */
export const request = (port: number, { token }: Person, path: string, json?: object) =>
  Effect.tryPromise(async (signal) => {
    const startedAt = performance.now()
    const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`, {
      signal,
      headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
      ...json && { method: "POST", body: JSON.stringify(json) }
    })
    const text = await response.text()
    if (!response.ok) throw new Error(`${path}: ${response.status} ${text}`)
    const isPartial = response.headers.has("x-rookery-partial")
    const sample: Sample = { startedAt, millis: performance.now() - startedAt, isPartial }
    return { sample, text }
  })

const visit = Effect.fnUntraced(function*(plan: Plan, random: Seeded.Seeded) {
  const person = random.pick(plan.people)
  const samples: Array<Sample> = []
  const send = Effect.fnUntraced(function*(path: string, json?: object) {
    if (samples.length > 0) yield* Effect.sleep(plan.pauseMillis)
    const { sample, text } = yield* request(plan.portOf(person), person, path, json)
    samples.push(sample)
    return JSON.parse(text) as ReadonlyArray<Status>
  })
  const first = yield* send("timelines/home")
  const second = yield* send(`timelines/home?max_id=${first.at(-1)!.id}`)
  yield* send(`timelines/home?max_id=${second.at(-1)!.id}`)
  yield* send("notifications/unread_count")
  yield* send(`statuses/${random.pick(first).id}/context`)
  yield* send("notifications")
  yield* send(`accounts/${random.pick(first).account.id}/statuses`)
  if (plan.hasWrites) {
    yield* send(`statuses/${random.pick(first).id}/favourite`, {})
    if (random.chance(0.5)) yield* send("statuses", { status: Words.text(random) })
  }
  yield* send("timelines/home")
  return samples
})

/** Returns a sample for each request. */
export const play = (plan: Plan): Effect.Effect<Array<Sample>, unknown> =>
  Effect.forEach(
    Arrays.makeBy(plan.visits, () => plan.random.fork()),
    (random, i) => Effect.delay(visit(plan, random), 1_000 * i / plan.visitsPerSecond),
    { concurrency: "unbounded" }
  ).pipe(Effect.map(Arrays.flatten))
