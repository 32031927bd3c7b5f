/** The lines of `rookery datacenters status` about a split. */
import { sweepProgress } from "@rookery/datacenters/split/data/Progress"
import * as Hold from "@rookery/datacenters/split/Hold"
import { Effect } from "effect"

export const describe = Effect.gen(function*() {
  const [holder, sweep] = [yield* (yield* Hold.make).holder, yield* sweepProgress]
  return [
    ...holder === undefined ? [] : [
      `changes are held back for the split of ${holder}. If its command no longer runs, repeat it with the settings of the cell that is split, or add --cancel`
    ],
    ...sweep === undefined ? [] : [`sweep after the split: ${Math.floor(sweep.shareOfAll * 100)} %, at ${sweep.step}`]
  ]
})
