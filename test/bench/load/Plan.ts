/** Plan and result of the load generator. Both are plain data, since it runs in a separate process. */
import type { Summary } from "../harness/Histogram.ts"

export const kinds = ["home", "user", "post", "like"] as const
export type Kind = (typeof kinds)[number]

export interface Person {
  readonly accountId: string
  readonly token: string
}

export interface LoadPlan {
  readonly port: number
  readonly people: ReadonlyArray<Person>
  /** Share of each kind of request. The sum is 1. */
  readonly mix: Readonly<Record<Exclude<Kind, "like">, number>> & { readonly like?: number }
  /** Whether some of the new posts are reposts, replies and polls. */
  readonly isRealistic?: boolean
  /** Requests per second, at random times (Poisson) that do not depend on the server. */
  readonly rate: number
  /** Only requests that are planned after this time count. */
  readonly warmSeconds: number
  readonly seconds: number
  readonly connections: number
  readonly seed: number
}

export interface KindResult {
  /** Milliseconds from the planned time of sending to the last byte of the answer. */
  readonly latency: Summary
  /** Answers with status 2xx. */
  readonly good: number
  readonly bad: number
}

export interface LoadResult {
  readonly kinds: Readonly<Record<Kind, KindResult>>
  /** Answers per second with status 2xx within the measured time. */
  readonly goodPerSecond: number
  /** Requests that were never sent, because the queue was full or no connection was free before the end. */
  readonly unsent: number
  /** Problems in a sample of the answers. Each is listed once. */
  readonly faults: ReadonlyArray<string>
  readonly statuses: Readonly<Record<string, number>>
  /** Share of one core that the generator used. */
  readonly generatorCpu: number
}
