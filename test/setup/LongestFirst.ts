/** Orders the test files so that no worker is left alone with a long one at the end of a run. */
import * as Durations from "@rookery/scripts/internal/testing/Durations"
import { relative } from "node:path"
import { BaseSequencer, type TestSpecification } from "vitest/node"

export class LongestFirst extends BaseSequencer {
  override async sort(files: Array<TestSpecification>): Promise<Array<TestSpecification>> {
    const { root } = this.ctx.config
    const durations = Durations.read(root)
    const secondsOf = ({ moduleId }: TestSpecification): number => durations[relative(root, moduleId)] ?? 0
    // An isolated file between the others would end a worker that has loaded all modules.
    const rankOf = ({ project }: TestSpecification): number => project.config.isolate ? 0 : 1
    return (await super.sort(files)).sort((a, b) => rankOf(a) - rankOf(b) || secondsOf(b) - secondsOf(a))
  }
}
