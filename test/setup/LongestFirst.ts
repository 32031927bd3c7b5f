/** Orders the test files so that no worker is left alone with a long one at the end of a run. */
import * as Durations from "@rookery/scripts/testing/Durations"
import { relative } from "node:path"
import { BaseSequencer, type TestSpecification } from "vitest/node"

/**
 * A file that runs with several seeds counts as shorter each time. Otherwise its runs would start together, and several
 * clusters of three cells slow each other down so much that requests come near their time limits.
 */
export const longestFirst = <A>(
  files: ReadonlyArray<A>,
  durations: Readonly<Record<string, number>>,
  describe: (file: A) => { readonly path: string; readonly isIsolated: boolean }
): Array<A> => {
  const runs = new Map<string, number>()
  const weighed = files.map((file) => {
    const { isIsolated, path } = describe(file)
    const run = (runs.get(path) ?? 0) + 1
    runs.set(path, run)
    // An isolated file between the others would end a worker that has loaded all modules.
    return { file, rank: isIsolated ? 0 : 1, seconds: (durations[path] ?? 0) / run }
  })
  return weighed.sort((a, b) => a.rank - b.rank || b.seconds - a.seconds).map(({ file }) => file)
}

export class LongestFirst extends BaseSequencer {
  override async sort(files: Array<TestSpecification>): Promise<Array<TestSpecification>> {
    const { root } = this.ctx.config
    return longestFirst(await super.sort(files), Durations.read(root), ({ moduleId, project }) => ({
      path: relative(root, moduleId),
      isIsolated: project.config.isolate
    }))
  }
}
