/** `rookery degrade LEVEL|auto` */
import { levels, meanings } from "@rookery/front/admission/Levels"
import { Console, Effect } from "effect"
import { Argument, Command } from "effect/cli"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as OverloadLevel from "../jobs/OverloadLevel.ts"

const [normal, ...degraded] = levels
const auto = "auto"

const flags = {
  level: Argument.Literals("level", [...degraded, auto]).pipe(Argument.withDescription(
    [...degraded.map((level) => `${level}: ${meanings[level]}`), `${auto}: each front decides by its load`].join(". ")
  ))
}

export const command = Command.make("degrade", flags, ({ level }) =>
  AdminLayer.withStores(Effect.gen(function*() {
    yield* OverloadLevel.write(level === auto ? normal : level)
    yield* Console.log(
      level === auto
        ? "within two seconds, each front decides again by its load"
        : `within two seconds, all fronts shed load. ${
          meanings[level]
        }.\nA front with too much load does more by itself. \`rookery degrade auto\` ends this`
    )
  }))).pipe(
    Command.withDescription("Turn on load shedding on all fronts")
  )
