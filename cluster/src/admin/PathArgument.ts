/** The path of a file or folder, as an argument of a command. */
import * as Paths from "@rookery/config/internal/Paths"
import { Argument } from "effect/cli"

export const pathArgument = (name: string, description: string): Argument.Argument<string> =>
  Argument.String(name).pipe(
    Argument.withDescription(description),
    // A script passes an empty argument if its variable is not set.
    Argument.filter((path) => path.trim() !== "", () => "a path that is not empty"),
    Argument.map(Paths.expand)
  )
