/** `rookery clock status|confirm` */
import * as ClockWatch from "@rookery/store/clock/ClockWatch"
import { pauseMillisMax } from "@rookery/store/clock/DeletionPause"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"
import { SqlClient } from "effect/sql"
import * as AdminLayer from "../admin/AdminLayer.ts"

const timeOf = (millis: number): string => `${new Date(millis).toISOString().slice(0, 19).replace("T", " ")} UTC`

const linesOf = ({ jumpedFrom, jumpedTo, lead, seenAt, setBackFrom, setBackTo }: ClockWatch.ClockState) => [
  `the database's clock shows ${timeOf(seenAt)}`,
  jumpedFrom === null || jumpedTo === null
    ? "deletion by age is running"
    : `it jumped from ${timeOf(jumpedFrom)} to ${timeOf(jumpedTo)}, so deletion by age is paused until ${
      timeOf(jumpedTo + pauseMillisMax)
    }. If the clock is right, run "rookery clock confirm"`,
  ...setBackFrom === null || setBackTo === null
    ? []
    : [`it was set back from ${timeOf(setBackFrom)} to ${timeOf(setBackTo)}`],
  ...lead === 0 ? [] : [`new ids are ahead of it until about ${timeOf(seenAt + 2 * lead)}, to keep posts in order`]
]

const status = Command.make("status", {}, () =>
  AdminLayer.withStores(Effect.gen(function*() {
    const found = yield* ClockWatch.read(yield* SqlClient.SqlClient)
    yield* Console.log(linesOf(ClockWatch.stateOf(found)).join("\n"))
  }))).pipe(Command.withDescription("Show the time, and whether the clock has jumped"))

const confirm = Command.make("confirm", {}, () =>
  AdminLayer.withStores(Effect.gen(function*() {
    const now = yield* ClockWatch.confirm(yield* SqlClient.SqlClient)
    yield* Console.log(`${timeOf(now)} counts as the right time. Deletion by age resumes within minutes`)
  }))).pipe(Command.withDescription("Say that the clock is right, so that deletion by age resumes after a jump"))

export const command = Command.make("clock").pipe(
  Command.withDescription("Deal with a clock that has jumped"),
  Command.withSubcommands([status, confirm])
)
