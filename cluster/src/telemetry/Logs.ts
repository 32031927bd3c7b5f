/** The logger of a program, with the format and level from its settings. */
import type { Configuration } from "@rookery/config/Load"
import * as Logs from "@rookery/observe/Logs"
import type { Layer } from "effect"
import { isatty } from "node:tty"

export const layer = (
  { logFormat, logLevel }: Pick<Configuration, "logFormat" | "logLevel">,
  hides?: Logs.LogOptions["hides"]
): Layer.Layer<never> => Logs.layer({ format: logFormat, level: logLevel, isTerminal: isatty(1), hides })
