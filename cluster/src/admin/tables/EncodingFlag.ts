/** The flag of all commands that import a file. */
import * as Encoding from "@rookery/domain/text/Encoding"
import { Option } from "effect"
import { Flag } from "effect/cli"

export const encodingFlag: Flag.Flag<string | undefined> = Flag.String("encoding").pipe(
  Flag.withDescription("of a file without a byte order mark, such as windows-1252 or shift_jis; default: utf-8"),
  Flag.filter(Encoding.isKnown, () => "the name of an encoding, such as windows-1252, shift_jis or utf-16le"),
  Flag.optional,
  Flag.map(Option.getOrUndefined)
)
