/** The parts of `hot-day`, each on a server of its own. */
import { Effect } from "effect"
import { mkdirSync } from "node:fs"
import type { BenchOptions } from "../harness/Bench.ts"
import * as Crowds from "./Crowds.ts"
import * as Singles from "./Singles.ts"
import * as Site from "./Site.ts"
import * as Star from "./Star.ts"

const wholeDay = (site: Site.Site) =>
  Effect.all({
    notifications: Singles.notifications(site),
    firstPage: Crowds.firstPage(site),
    actions: Singles.actions(site),
    crowds: Crowds.measure(site),
    star: Star.measure(site)
  })

export const measure = Effect.fnUntraced(function*(followers: number, options: BenchOptions) {
  const on = <A>(plan: Partial<Site.Plan>, use: (site: Site.Site) => Effect.Effect<A, unknown>) =>
    Effect.scoped(Effect.flatMap(Site.start({ followers, statistics: "fresh", ...plan }, options), use))
  mkdirSync(options.out, { recursive: true })
  const day = yield* on({ hasPages: true }, wholeDay)
  return {
    ...day,
    followers,
    notificationsAtTenth: yield* on({ followers: Math.round(followers / 10) }, Singles.notifications),
    actions: {
      fresh: day.actions,
      stale: yield* on({ statistics: "stale" }, Singles.actions),
      skewed: yield* on({ statistics: "skewed" }, Singles.actions)
    }
  }
})

export type Result = Effect.Success<ReturnType<typeof measure>>
