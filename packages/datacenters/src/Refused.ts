/** The error of commands that concern several datacenters. */
import { Data } from "effect"

/** The command cannot go on. The message tells the operator why, and what to do. */
export class Refused extends Data.TaggedError("Refused")<{ readonly message: string }> {}
