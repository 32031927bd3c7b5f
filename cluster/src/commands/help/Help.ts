/** `rookery help [COMMAND…]` */
import { similarKey } from "@rookery/config/JsonFile"
import { Effect } from "effect"
import { Argument, Command } from "effect/cli"
import { AdminError } from "../../admin/AdminError.ts"
import * as Presenter from "./Presenter.ts"
import * as Root from "./Root.ts"

const words = Argument.String("command").pipe(
  Argument.withDescription("a command and its subcommands, such as: accounts create"),
  Argument.variadic()
)

/** With `--help`, the parser would pass over a wrong name. Words after the last subcommand are its arguments. */
const mistakeIn = (
  command: Command.Command.Any,
  path: ReadonlyArray<string>,
  [word, ...rest]: ReadonlyArray<string>
): string | undefined => {
  const subcommands = command.subcommands.flatMap(({ commands }) => commands)
  if (word === undefined || subcommands.length === 0) return undefined
  const found = subcommands.find(({ alias, name }) => name === word || alias === word)
  if (found !== undefined) return mistakeIn(found, [...path, word], rest)
  const similar = similarKey(word, subcommands.map(({ name }) => name))
  return Presenter.unknownCommand(path, word, similar === undefined ? [] : [similar])
}

/** `others` are all other commands. The help's last line names this one, so the list leaves it out. */
export const make = <Other extends Command.Command.Any>(others: ReadonlyArray<Other>) =>
  Command.make(
    "help",
    { words },
    Effect.fnUntraced(function*({ words }) {
      const root = Root.make(others)
      const mistake = mistakeIn(root, [root.name], words)
      if (mistake !== undefined) return yield* new AdminError({ message: mistake })
      yield* Presenter.provide(Command.runWith(root, { version: "" })(["--help", ...words]))
    })
  ).pipe(Command.withDescription("List the commands, or explain one"), Command.unlisted)
