/** The star is pulled here, and some plans differ from those for small tables. */
import { it } from "@effect/vitest"
import { statistics } from "@rookery/testkit/hot/HotData"
import * as Guard from "./Guard.ts"

for (const known of statistics) {
  it.live(`no statement reads a crowd of 12,000, with ${known} statistics`, () => Guard.run(12_000, known), 900_000)
}
