/** Keeps the recent slow requests of this process, and sums them by route for the page for the cluster. */
import { type Place, places } from "./Waits.ts"

export interface SlowRequest {
  /** The method and the pattern, such as `GET /api/v1/statuses/:id`. */
  readonly route: string
  readonly millis: number
  /** Milliseconds in each place. */
  readonly spent: Readonly<Record<Place, number>>
}

export interface SlowRoute {
  readonly route: string
  readonly requests: number
  readonly seconds_max: number
  /** The sum over the requests, for each place. */
  readonly seconds: Readonly<Record<string, number>>
}

const requestsMax = 1_000
const keptMillis = 3_600_000
const routesMax = 10

/** Oldest first. `at` is by `performance.now()`. */
const recent: Array<SlowRequest & { readonly at: number }> = []

export const add = (request: SlowRequest): void => {
  if (recent.push({ ...request, at: performance.now() }) > requestsMax) recent.shift()
}

const sum = (values: ReadonlyArray<number>): number => values.reduce((all, value) => all + value, 0)

/** The routes whose slow requests took the most time together. */
export const read = (): ReadonlyArray<SlowRoute> => {
  const since = performance.now() - keptMillis
  return [...Map.groupBy(recent.filter(({ at }) => at > since), ({ route }) => route)]
    .map(([route, all]): SlowRoute => ({
      route,
      requests: all.length,
      seconds_max: Math.max(...all.map(({ millis }) => millis)) / 1_000,
      seconds: Object.fromEntries(places.map((place) => [place, sum(all.map(({ spent }) => spent[place])) / 1_000]))
    }))
    .toSorted((a, b) => sum(Object.values(b.seconds)) - sum(Object.values(a.seconds)))
    .slice(0, routesMax)
}
