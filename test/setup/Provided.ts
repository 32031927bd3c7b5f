/**
 * Values that every test may `inject` from vitest: the servers of this run. Only those run that
 * some test of the run injects. Each server is real, private and on
 * loopback.
 */
export interface TestServers {
  /** URL of a superuser. Tests create their own databases with `@rookery/testkit/TestDatabase`. */
  readonly postgresUrl: string
  /** All tests of the run share it, so use your own key prefixes. */
  readonly redisUrl: string
  /** All tests of the run share it, so use your own names for streams and subjects. */
  readonly natsUrl: string
}

/** Settings of the random tests. They come from the environment, so that a failure can be repeated. */
export interface RandomRun {
  /** `ROOKERY_SEED`, or a committed one from `Seeds.ts`. */
  readonly oracleSeed: number
  /** `ROOKERY_ORACLE_SECONDS`: each random test of the actors goes on after its count, until this time is over. */
  readonly oracleSeconds: number
  /** `ROOKERY_FUZZ_SECONDS`: the same for random requests. */
  readonly fuzzSeconds: number
}

declare module "vitest" {
  // eslint-disable-next-line no-empty-object-type -- vitest's own way to type `inject`
  export interface ProvidedContext extends TestServers, RandomRun {}
}
