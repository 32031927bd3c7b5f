/** How a datacenter reports its feature level. Releases without `featureLevel` send and read only the two flags. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"

export interface Signals {
  readonly featureLevel?: number
  readonly readsReferences?: boolean
  readonly answersReads?: boolean
}

export const of = (level: number): Required<Signals> => ({
  featureLevel: level,
  readsReferences: FeatureLevels.has(level, "referencesWithPosts"),
  answersReads: FeatureLevels.has(level, "sparseRows")
})

/**
 * The level that the signals prove. A datacenter of 0.4 reports both features, unless an earlier process runs there.
 */
export const levelOf = ({ answersReads, featureLevel, readsReferences }: Signals): number =>
  featureLevel ?? (readsReferences === true && answersReads === true ? FeatureLevels.features.sparseRows : 0)
