/** Tells everybody whether the server is overloaded, has a full disk, or lacks a datacenter. */
import * as Disk from "@rookery/observe/Disk"
import { levels, meanings } from "../../admission/Levels.ts"
import { Availability } from "../../datacenters/Availability.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route, withRateClass } from "../../http/Route.ts"

type Needs = Pick<Deps, "overload">

const partOfService =
  "A part of the service cannot be reached. Its members cannot use it, and their posts and messages may be missing"

const diskMeanings = {
  reserve: "The server's disk is full, so uploads are refused",
  exhausted: "The server's disk is full, so writes may fail"
}

const status = (deps: Needs) => route("GET", "/api/x/status", open, () =>
  Availability.useSync((others) => {
    const level = deps.overload.level()
    const [isPartial, disk] = [others.isAnyDown(), Disk.level()]
    const troubles = [
      ...(isPartial ? [partOfService] : []),
      ...(disk === "fine" ? [] : [diskMeanings[disk]]),
      ...(level === "normal" ? [] : [meanings[level]])
    ]
    return Answer.json({ level, meaning: troubles.join(". ") || meanings.normal, ...(isPartial && { partial: true }) })
  }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  // It is as cheap as a health check, and is never refused either.
  documented(core(withRateClass("probe", status(deps))), {
    summary: "Whether the server is overloaded or lacks a datacenter, and what does not work because of it",
    answer: Output.object({
      level: Output.oneOf(levels),
      meaning: Output.about(Output.Text, "The state as a sentence"),
      partial: Output.about(Output.optional(Output.Flag), "`true` while another datacenter is unavailable")
    })
  })
]
