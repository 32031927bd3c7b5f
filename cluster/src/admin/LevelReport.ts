/** Tells an operator how far an upgrade has come, by the feature levels. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { FeatureLevelStore, type Levels } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"

export const read = Effect.flatMap(FeatureLevelStore.make, (store) => store.read)

/** One text for each process and each other datacenter that is behind this program. */
export const laggards = ({ behind, others }: Levels): ReadonlyArray<string> => [
  ...behind.map(({ level, name }) => `${name} has ${FeatureLevels.describe(level)}`),
  ...others.filter(({ level }) => level < FeatureLevels.current)
    .map(({ level, name }) => `datacenter ${name} has ${FeatureLevels.describe(level)}`)
]

export const describe = (levels: Levels): ReadonlyArray<string> => {
  const lines = laggards(levels).map((text) => `  ${text}`)
  const own = lines.length === 0 ? "" : `; this program has ${FeatureLevels.describe(FeatureLevels.current)}`
  return [`feature level: ${FeatureLevels.describe(levels.everywhere)}${own}`, ...lines]
}
