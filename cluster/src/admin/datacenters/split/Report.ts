/** The lines of `rookery datacenters status` about a split. */
import { load } from "@rookery/config/Load"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import { sweepProgress } from "@rookery/datacenters/split/data/Progress"
import * as Hold from "@rookery/datacenters/split/Hold"
import { Effect } from "effect"

export const describe = Effect.gen(function*() {
  const [holder, sweep] = [yield* (yield* Hold.make).holder, yield* sweepProgress]
  const { datacenter, datacenters } = yield* load
  const { names, own, splits = [] } = Datacenters.make(datacenters, datacenter)
  const last = splits.findLast(({ from, to }) => from === own || to === own)
  return [
    ...holder === undefined ? [] : [
      `changes are held back for the split of ${holder}. If its command no longer runs, repeat it with the settings of the cell that is split, or add --cancel`
    ],
    ...sweep === undefined ? [] : [`sweep after the split: ${Math.floor(sweep.shareOfAll * 100)} %, at ${sweep.step}`],
    ...last === undefined || holder !== undefined || sweep !== undefined ? [] : [
      `${names[last.to]} was split from ${names[last.from]}; this cell's sweep has ended`
    ]
  ]
})
