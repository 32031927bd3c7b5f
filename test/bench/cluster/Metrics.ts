/** Reads the metrics of processes from `/metrics`. */
import { Effect, Schedule } from "effect"

/**
 * Values by name and labels, in the format of the endpoint: `rookery_http_requests_total{route="home",status="200"}`.
 */
export type Metrics = ReadonlyMap<string, number>

const limit = "10 seconds"

const parse = (text: string): Metrics => {
  const values = new Map<string, number>()
  for (const line of text.split("\n")) {
    if (line === "" || line.startsWith("#")) continue
    const end = line.lastIndexOf(" ")
    values.set(line.slice(0, end), Number(line.slice(end + 1)))
  }
  return values
}

/** Reads the metrics of one process. `url` is its address for operators. */
export const read = (url: string): Effect.Effect<Metrics, Error> =>
  Effect.tryPromise({
    try: async (signal) => parse(await (await fetch(`${url}/metrics`, { signal })).text()),
    catch: (cause) => new Error(`${url}/metrics: ${String(cause)}`)
  }).pipe(Effect.timeout(limit))

/** Returns the sum of one metric over several processes. Fails if none has it, since the name must be wrong then. */
export const total = (
  members: ReadonlyArray<{ readonly opsUrl: string }>,
  name: string
): Effect.Effect<number, Error> =>
  Effect.flatMap(
    Effect.forEach(members, (member) => read(member.opsUrl), { concurrency: "unbounded" }),
    (all) => {
      const found = all.flatMap((metrics) => metrics.get(name) ?? [])
      if (found.length === 0) return Effect.fail(new Error(`no process has the metric ${name}`))
      return Effect.succeed(found.reduce((sum, value) => sum + value, 0))
    }
  )

/** Checks every `everyMillis` until `isThere` is true. Fails after `seconds`. */
export const until = <E>(
  what: string,
  seconds: number,
  everyMillis: number,
  isThere: Effect.Effect<boolean, E>
): Effect.Effect<void, E | Error> =>
  isThere.pipe(
    Effect.repeat({ until: (done) => done, schedule: Schedule.spaced(everyMillis) }),
    Effect.timeoutOrElse({
      duration: seconds * 1000,
      orElse: () => Effect.fail(new Error(`${what}: not within ${seconds} s`))
    }),
    Effect.asVoid
  )

/** Waits until all idle actors of a type have closed. Their data in tables stays. */
export const noActors = (type: "Author" | "Session", runners: ReadonlyArray<{ readonly opsUrl: string }>) =>
  until(
    `no idle ${type} actor`,
    180,
    1_000,
    Effect.map(
      total(runners, `effect_cluster_entities{type="${type}"}`),
      (actors) => actors === 0
    )
  )
