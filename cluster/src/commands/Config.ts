/** `rookery config` */
import { load, settingsTable, valuesTable } from "@rookery/config/Load"
import { Console, Effect } from "effect"
import { Command } from "effect/cli"

const describe = ({ allowed, doc, fallback, name }: ReturnType<typeof settingsTable>[number]): string =>
  `${name}\n  ${doc}.\n  Allowed: ${allowed}. Default: ${fallback === "" ? "none" : fallback}.`

const show = Command.make(
  "show",
  {},
  Effect.fnUntraced(function*() {
    const values = valuesTable(yield* load)
    const lines = (isDefault: boolean) =>
      values.filter((one) => one.isDefault === isDefault).map(({ name, value }) => `  ${name}=${value}`)
    yield* Console.log(["Defaults:", ...lines(true), "", "Changed:", ...lines(false)].join("\n"))
  })
).pipe(Command.withDescription("Check the settings of this environment and show their values, without secrets"))

export const command = Command.make(
  "config",
  {},
  () => Console.log(["Settings are environment variables.", ...settingsTable().map(describe)].join("\n\n"))
).pipe(
  Command.withDescription("List all settings with their allowed values and defaults"),
  Command.withSubcommands([show])
)
