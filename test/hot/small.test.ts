import { it } from "@effect/vitest"
import { statistics } from "@rookery/testkit/internal/hot/HotData"
import * as Guard from "./Guard.ts"

for (const known of statistics) {
  it.live(`no statement reads a crowd of 2,400, with ${known} statistics`, () => Guard.run(2_400, known), 300_000)
}
