/** Prints help and mistakes: commands in groups, lines of limited width, and no help after a mistyped command or flag. */
import { Array as Arr, Console, Effect } from "effect"
import { type CliError, CliOutput, type HelpDoc } from "effect/cli"
import { stripVTControlCharacters } from "node:util"
import * as CommandLine from "../../programs/CommandLine.ts"
import { groups } from "./Groups.ts"

const columnsMax = 100

const widthOf = (text: string): number => stripVTControlCharacters(text).length

/** A row of a table continues below its second column. Words are never broken. */
const wrap = (line: string): string => {
  if (widthOf(line) <= columnsMax) return line
  const gap = line.indexOf("  ", 2)
  const text = line.slice(Math.max(0, gap)).trimStart()
  const head = line.slice(0, line.length - text.length)
  const [first, ...words] = text.split(" ")
  const lines = [head + first]
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`
    if (widthOf(longer) <= columnsMax) lines[lines.length - 1] = longer
    else lines.push(" ".repeat(widthOf(head)) + word)
  }
  return lines.join("\n")
}

/** A list of choices would widen the first column, and the flag's description repeats it. */
const withShortType = (flag: HelpDoc.FlagDoc): HelpDoc.FlagDoc =>
  flag.type.includes("|") ? { ...flag, type: "choice" } : flag

/** Each group is a table of its own, so the names are padded to give all of them the same columns. */
const inGroups = (all: ReadonlyArray<HelpDoc.SubcommandGroupDoc>): ReadonlyArray<HelpDoc.SubcommandGroupDoc> => {
  const listed = all.flatMap(({ commands }) => commands)
  const width = Math.max(...listed.map(({ name }) => name.length))
  return Object.entries(groups).flatMap(([group, names]) => {
    const commands = names.flatMap((name) => listed.filter((one) => one.name === name))
      .map((one) => ({ ...one, name: one.name.padEnd(width) }))
    return Arr.isArrayNonEmpty(commands) ? [{ group, commands }] : []
  })
}

const helpText = (doc: HelpDoc.HelpDoc, isRoot: boolean): string => {
  const text = CliOutput.defaultFormatter().formatHelpDoc({
    ...doc,
    globalFlags: (doc.globalFlags ?? []).map(withShortType),
    ...isRoot && { subcommands: inGroups(doc.subcommands ?? []) }
  })
  const more = isRoot ? `\n\nFor the flags and subcommands of a command: ${CommandLine.rookery} help COMMAND` : ""
  return text.split("\n").map(wrap).join("\n") + more
}

const suggestionOf = (similar: ReadonlyArray<string>): string =>
  similar.length === 0 ? "" : ` Did you mean ${similar.map((name) => JSON.stringify(name)).join(" or ")}?`

/** `path` begins with `rookery`. */
const helpCommand = (path: ReadonlyArray<string>): string => [CommandLine.rookery, "help", ...path.slice(1)].join(" ")

/** `parent` begins with `rookery`. */
export const unknownCommand = (parent: ReadonlyArray<string>, word: string, similar: ReadonlyArray<string>): string => {
  const named = (last: string): string => [...parent.slice(1), last].join(" ")
  const mistake = `there is no command ${JSON.stringify(named(word))}.${suggestionOf(similar.map(named))}`
  return `${mistake}\nFor a list of the commands: ${helpCommand(parent)}`
}

const unknownFlag = (path: ReadonlyArray<string>, { option, suggestions }: CliError.UnrecognizedOption): string => {
  const mistake = `there is no flag ${JSON.stringify(option)}.${suggestionOf(suggestions)}`
  return `${mistake}\nFor a list of the flags: ${helpCommand(path)}`
}

/** A wrong command comes first, since it makes its flags unknown too. */
const typoIn = (path: ReadonlyArray<string>, errors: ReadonlyArray<CliError.CliError>): string | undefined => {
  const command = errors.find((error) => error._tag === "UnknownSubcommand")
  if (command !== undefined) return unknownCommand(path, command.subcommand, command.suggestions)
  const flag = errors.find((error) => error._tag === "UnrecognizedOption")
  return flag && unknownFlag(path, flag)
}

const present = (event: CliOutput.Presenter.Event): Effect.Effect<void> => {
  if (event._tag === "Version") return CliOutput.defaultPresenter.present(event)
  const help = Console.log(helpText(event.helpDoc, event.commandPath.length === 1))
  if (event._tag === "Help") return help
  const typo = typoIn(event.commandPath, event.errors)
  return typo === undefined
    ? Effect.andThen(help, Console.error(CliOutput.defaultFormatter().formatErrors(event.errors)))
    : Console.error(`rookery: ${typo}`)
}

export const provide = <A, E, R>(program: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.provideService(program, CliOutput.Presenter, { present })
