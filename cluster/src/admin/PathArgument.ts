/** The path of a file or folder, as an argument or a flag of a command. */
import * as Paths from "@rookery/config/Paths"
import { Argument, Flag } from "effect/cli"

/** A script passes an empty value if its variable is not set. */
const isGiven = (path: string): boolean => path.trim() !== ""
const expected = (): string => "a path that is not empty"

export const pathArgument = (name: string, description: string): Argument.Argument<string> =>
  Argument.String(name).pipe(
    Argument.withDescription(description),
    Argument.filter(isGiven, expected),
    Argument.map(Paths.expand)
  )

export const pathFlag = (name: string): Flag.Flag<string> =>
  Flag.String(name).pipe(Flag.filter(isGiven, expected), Flag.map(Paths.expand))
