import { expect, it } from "@effect/vitest"
import { routedWithPages } from "../fixtures/ContractPaths.ts"

/**
 * `-u` records a new route. Read its line then: consider what a flood of such requests would cost, and whether people
 * can do without it while a front is overloaded.
 */
it("every route has the recorded rate limit class and priority", async () => {
  const lines = routedWithPages.map(({ method, pattern, priority, rateClass }) =>
    `${rateClass.padEnd(8)} ${priority.padEnd(7)} ${method} ${pattern}\n`
  )
  const heading = '# Generated from the routes by "npm test -- routeClasses -u". Do not edit.\n'
  await expect(heading + lines.toSorted().join("")).toMatchFileSnapshot("routeClasses.txt")
})
