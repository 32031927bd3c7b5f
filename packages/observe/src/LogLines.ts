/**
 * Formats each log event as one line. An expected failure gets its reason. Only a defect, which is a mistake in the
 * code, gets a stack trace.
 */
import { Array as Arr, Cause, Formatter, type Logger, References } from "effect"
import { styleText } from "node:util"
import * as Outages from "./Outages.ts"
import { reasonOf } from "./ReasonOf.ts"
import * as Tracing from "./Tracing.ts"

/** Adds the innermost reason, unless the error's own message has it. */
const describe = (error: unknown): string => {
  const reason = reasonOf(error)
  if (!(error instanceof Error)) return reason
  // Many of our errors have only fields.
  const own = `${error.name}: ${error.message || Formatter.formatJson({ ...error, _tag: undefined, cause: undefined })}`
  return own.includes(reason) ? own : `${own}: ${reason}`
}

/** Libraries turn errors of lost connections into defects. Those are expected too. */
const stackOf = (cause: Cause.Cause<unknown>): string | undefined => {
  const defects = cause.reasons.filter(Cause.isDieReason).filter(({ defect }) => !Outages.isCausedByOutage(defect))
  return defects.length === 0 ? undefined : Cause.pretty(Cause.fromReasons(defects))
}

const textOf = (value: unknown): string => typeof value === "string" ? value : Formatter.format(value)

const eventOf = ({ cause, date, fiber, logLevel, message }: Logger.Options<unknown>) => {
  const parts = Arr.ensure(message)
  const errors = [
    ...parts.filter((part) => part instanceof Error),
    ...cause.reasons.map((reason) =>
      reason._tag === "Fail" ? reason.error : reason._tag === "Die" ? reason.defect : "interrupted"
    )
  ]
  const annotations: Record<string, unknown> = { traceId: Tracing.current()?.traceId }
  for (const [name, value] of Object.entries(fiber.getRef(References.CurrentLogAnnotations))) {
    annotations[name] = typeof value === "bigint" ? String(value) : value instanceof Error ? describe(value) : value
  }
  return {
    message: parts.filter((part) => !(part instanceof Error)).map(textOf).join(" "),
    level: logLevel.toUpperCase(),
    timestamp: date.toISOString(),
    cause: errors.length === 0 ? undefined : errors.map(describe).join("; "),
    stack: stackOf(cause),
    annotations
  }
}

/** A JSON object with `message`, `level`, `timestamp` and `annotations`. Failures add `cause`, and defects `stack`. */
export const json = (options: Logger.Options<unknown>): string => Formatter.formatJson(eventOf(options))

/** Texts may come from clients. They must neither start a line nor control the terminal. */
const printable = (text: string): string => text.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]+/gu, " ")

const quoted = (text: string): string => /^[^\s"=]+$/.test(text) ? text : JSON.stringify(text)

const colors: Readonly<Record<string, "yellow" | "red">> = { WARN: "yellow", ERROR: "red", FATAL: "red" }

/** Time, level and message, and then details as `name=value`. */
export const pretty = (hasColors: boolean) => (options: Logger.Options<unknown>): string => {
  const { annotations, cause, level, message, stack, timestamp } = eventOf(options)
  const paint = (style: Parameters<typeof styleText>[0], text: string) => hasColors ? styleText(style, text) : text
  const details = [...Object.entries(annotations), ...Object.entries({ cause, stack })].flatMap(([name, value]) =>
    value === undefined ? [] : paint("dim", `${name}=`) + quoted(printable(textOf(value)))
  )
  return [paint("dim", timestamp), paint(colors[level] ?? "green", level.padEnd(5)), printable(message), ...details]
    .join(" ")
}
