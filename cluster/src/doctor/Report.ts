/** Turns results into lines for a terminal. They may quote servers, which can send anything. */
import { localize } from "../programs/CommandLine.ts"
import type { Status } from "./Check.ts"
import type { Result } from "./RunChecks.ts"

const charactersMax = 400
const statusWidth = 9
const nameWidth = 25

/** Without control characters, line breaks and changes of direction. */
const plain = (text: string): string => {
  const line = text.replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\s]+/gu, " ").trim()
  return line.length > charactersMax ? `${line.slice(0, charactersMax).toWellFormed()}…` : line
}

/** One line, and a second one with the advice. */
export const linesOf = ({ advice, message, name, status }: Result): string => {
  const line = `${status.padEnd(statusWidth)}${`${plain(name)} `.padEnd(nameWidth)}${localize(plain(message))}`
  return advice === undefined
    ? line
    : `${line}\n${"→ ".padStart(statusWidth + nameWidth + 2)}${localize(plain(advice))}`
}

export const summaryOf = (results: ReadonlyArray<Result>): string => {
  const count = (wanted: Status, plural = "") => {
    const { length } = results.filter(({ status }) => status === wanted)
    return `${length} ${wanted}${length === 1 ? "" : plural}`
  }
  return [count("ok"), count("warning", "s"), count("failure", "s"), count("skipped")].join(", ")
}
