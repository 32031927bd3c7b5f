/** Orders the test files so that no worker is left alone with a long one at the end of a run. */
import { BaseSequencer, type TestSpecification } from "vitest/node"

/**
 * Beginnings of the paths of the longest files. Those that mostly wait alternate with those that mostly compute, so
 * that the cores are neither idle nor overloaded.
 */
const FIRST = [
  "test/faults/dependencies",
  "test/package/",
  "test/datacenters/gossip",
  "test/datacenters/processes",
  "test/web/people",
  "test/faults/load",
  "test/faults/fanout",
  "test/faults/",
  "test/web/",
  "test/oracle/home",
  "test/clients/",
  "test/releases/storedData",
  "packages/datacenters/test/links/natsCluster"
]

export class LongestFirst extends BaseSequencer {
  override async sort(files: Array<TestSpecification>): Promise<Array<TestSpecification>> {
    const rankOf = ({ moduleId }: TestSpecification): number => {
      const rank = FIRST.findIndex((part) => moduleId.startsWith(`${this.ctx.config.root}/${part}`))
      return rank === -1 ? FIRST.length : rank
    }
    return (await super.sort(files)).sort((one, other) => rankOf(one) - rankOf(other))
  }
}
