/** Loads the modules of a release into the test's process, beside the current ones. */
import { Effect, Exit, Scope } from "effect"
import { createRequire } from "node:module"
import { join } from "node:path"
import { afterAll, beforeAll, beforeEach } from "vitest"
import { checkoutOf, hasCommit } from "../cluster/PreviousVersion.ts"

/** Returns a module by the specifier that it has today. The type is that of its current form. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the specifier is known only at run time
export type Load = <Module>(specifier: string) => Module

export const current: Load = createRequire(import.meta.url)

/** Call it in a suite. Its tests are skipped if git does not have the commit. */
export const released = (commit: string): Load => {
  const scope = Scope.makeUnsafe()
  let folder: string | undefined
  beforeAll(async () => {
    if (await Effect.runPromise(hasCommit(commit))) {
      folder = await Effect.runPromise(Scope.provide(checkoutOf(commit), scope))
    }
  })
  beforeEach(({ skip }) =>
    skip(folder === undefined, `NOT tested: git does not have commit ${commit}. Use a full clone`)
  )
  afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  return (specifier) => createRequire(join(folder!, "package.json"))(specifier)
}
