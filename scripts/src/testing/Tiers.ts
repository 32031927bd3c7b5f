/**
 * Every test file is in one of three tiers, which `npm test`, `npm run test:slow` and `npm run test:release` run.
 *
 * Tests beside the code of a workspace are fast, and those in the top folder `test` are slow. A name that ends with a
 * tier, such as `.release.test.ts`, makes an exception.
 */
export const TIERS = ["fast", "slow", "release"] as const
export type Tier = typeof TIERS[number]

/** Environment variable that limits vitest to a tier. */
export const TIER_VARIABLE = "ROOKERY_TEST_TIER"

/** Files that run at once on two cores. Tests often wait for timers, but with more, processes miss their deadlines. */
export const WORKERS = 4

/** `path` starts at the project's root. */
export const tierOf = (path: string): Tier =>
  TIERS.find((tier) => path.endsWith(`.${tier}.test.ts`)) ?? (path.startsWith("test/") ? "slow" : "fast")
