/** The seeds of random tests. They are fixed, so that the gate judges a change; `npm run hunt` tries new ones. */
import { type Tier, tierOf } from "./Tiers.ts"

/** Environment variable that replaces all seeds of a run. */
export const SEED_VARIABLE = "ROOKERY_SEED"

const GATE_SEED = 20_261_231

export interface SeededFile {
  readonly path: string
  readonly seed: number
}

/** Seeds that once found a fault. Each costs one more run of its file. */
export const REGRESSION_SEEDS: ReadonlyArray<SeededFile> = [
  // Reposts of a deleted group's posts were still counted.
  { path: "packages/front/test/features/groups/stories.slow.test.ts", seed: 2594727907 },
  // What these two found is not recorded.
  { path: "packages/front/test/features/groups/stories.slow.test.ts", seed: 4212988972 },
  { path: "test/datacenters/inProcess.test.ts", seed: 3889977347 },
  // A mention opened a followers-only repost, in the reference model.
  { path: "test/oracle/home.fast.test.ts", seed: 2898543364 },
  // A follow request outlived its follow.
  { path: "packages/datacenters/test/postgres/convergence.slow.test.ts", seed: 3734242922 },
  // Of two opposite blocks, the second did not end a follow request elsewhere.
  { path: "packages/datacenters/test/postgres/convergence.slow.test.ts", seed: 1599206719 },
  // Conversations depended on the order in which changes arrived.
  { path: "packages/datacenters/test/postgres/order.slow.test.ts", seed: 2483562085 },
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
