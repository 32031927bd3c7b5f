import { it } from "@effect/vitest"
import { statistics } from "@rookery/testkit/hot/HotData"
import * as Guard from "./Guard.ts"

for (const known of statistics) {
  // Autovacuum leaves the small tables without statistics.
  const source = known === "fresh" ? "autovacuum" : "restore"
  it.live(
    `no statement reads a crowd of 2,400, with ${known} statistics`,
    () => Guard.run(2_400, known, source),
    300_000
  )
}
