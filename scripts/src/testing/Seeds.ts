/** The seeds of random tests. They are fixed, so that the gate judges a change; `npm run hunt` tries new ones. */
import { type Tier, tierOf } from "./Tiers.ts"

/** Environment variable that replaces all seeds of a run. */
export const SEED_VARIABLE = "ROOKERY_SEED"

const GATE_SEED = 20_261_231

export interface SeededFile {
  readonly path: string
  readonly seed: number
}

/** Seeds that once found a fault. Each costs one more run of its file, until a small test replaces it. */
export const REGRESSION_SEEDS: ReadonlyArray<SeededFile> = [
  // A committed repost of a remote post got a 404.
  { path: "test/datacenters/processes.release.test.ts", seed: 2766347697 },
  // A resumed stream repeated a post.
  { path: "test/datacenters/processes.release.test.ts", seed: 3188887980 }
]

/** The seed of all files. */
export const current = (): number => {
  const text = process.env[SEED_VARIABLE]
  if (text === undefined) return GATE_SEED
  if (/^[0-9]{1,10}$/.test(text)) return Number(text)
  throw new Error(`${SEED_VARIABLE} is "${text}"; it must be a whole number below 10^10`)
}

/** The additional runs of a tier. Those of fast files belong to the slow tier. */
export const regressionsOf = (tier: Tier | undefined): ReadonlyArray<SeededFile> =>
  process.env[SEED_VARIABLE] !== undefined
    ? []
    : REGRESSION_SEEDS.filter(({ path }) => tier === (tierOf(path) === "release" ? "release" : "slow"))
