/** Clients that repeat their requests without a break and never retry, and a record of what they saw. */
import { Effect, Schedule } from "effect"

export interface Answer<Kind> {
  readonly kind: Kind
  /** 0 if none came. */
  readonly status: number
  readonly headers: Headers
  readonly text: string
  /** When the request began, by `performance.now()`. */
  readonly since: number
  readonly millis: number
}

const clientsPerKind = 2
const pauseMillis = 150
/** Answers of each kind in a sample. */
const sampleSize = 4

/** Waits until a condition holds. Fails with `what` after a minute. */
export const until = (what: string, holds: Effect.Effect<boolean>): Effect.Effect<void, Error> =>
  holds.pipe(
    Effect.flatMap((isSo) => isSo ? Effect.void : Effect.fail(new Error(`waited in vain until ${what}`))),
    Effect.retry(Schedule.upTo(Schedule.spaced("100 millis"), { duration: "60 seconds" }))
  )

const answerOf = async <Kind>(kind: Kind, send: () => Promise<Response>): Promise<Answer<Kind>> => {
  const since = performance.now()
  const seen = await send()
    .then(async (response) => ({ status: response.status, headers: response.headers, text: await response.text() }))
    .catch((error) => ({ status: 0, headers: new Headers(), text: String(error) }))
  return { ...seen, kind, since, millis: performance.now() - since }
}

/** Counts the answers by kind and status, with their median time. */
export const summaryOf = (answers: ReadonlyArray<Answer<string>>): string =>
  [...Map.groupBy(answers, ({ kind, status }) => `${kind} ${status}`)].map(([name, some]) => {
    const times = some.map(({ millis }) => millis).sort((a, b) => a - b)
    return `${name}: ${times.length} × ${Math.round(times[times.length >> 1]!)} ms`
  }).sort().join(", ")

/** Sends each kind of request until the scope closes. */
export const start = <Kind extends string>(requests: Readonly<Record<Kind, () => Promise<Response>>>) =>
  Effect.gen(function*() {
    const kinds = Object.keys(requests) as Array<Kind>
    const answers: Array<Answer<Kind>> = []
    for (const kind of kinds) {
      const once = Effect.promise(async () => answers.push(await answerOf(kind, requests[kind])))
      yield* Effect.replicateEffect(
        Effect.forkScoped(Effect.repeat(once, Schedule.spaced(pauseMillis))),
        clientsPerKind
      )
    }
    /** Returns the answers to requests that began after a time of `performance.now()`. */
    const after = (time: number): ReadonlyArray<Answer<Kind>> => answers.filter(({ since }) => since > time)
    /** Waits for some answers to new requests of each kind, and returns them. */
    const sample = Effect.gen(function*() {
      const from = performance.now()
      const isComplete = () =>
        kinds.every((wanted) => after(from).filter(({ kind }) => kind === wanted).length >= sampleSize)
      yield* until("all kinds of requests are answered", Effect.sync(isComplete))
      return after(from)
    })
    return { after, sample }
  })
