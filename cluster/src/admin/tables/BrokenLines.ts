/** Collects the lines of a table that cannot be imported, and describes them. */
import type { Row } from "@rookery/domain/tables/Records"
import { isRoundedId } from "@rookery/domain/tables/Values"
import * as TerminalText from "@rookery/domain/text/TerminalText"

export interface BrokenLine {
  readonly line: number
  readonly text: string
  readonly reason: string
}

export interface BrokenLines {
  broken: number
  /** At most {@link LINES_SHOWN}. */
  readonly firstBroken: Array<BrokenLine>
}

const LINES_SHOWN = 10
const SHOWN_MAX = 80

export const WRONG_QUOTES = 'its quotes (") are not closed, or text follows them'
export const TOO_MANY_CELLS = "more cells than the header has; put quotes around values that contain the separator"
export const KEEP_IDS_AS_TEXT = "start again from the original file, and open the ids as text"

export const shown = (text: string): string => TerminalText.quoted(text.slice(0, SHOWN_MAX))

/** Explains an id that has lost digits. Undefined for other cells. */
export const roundingOf = (cell: string): string | undefined =>
  isRoundedId(cell) ? `a spreadsheet has rounded an id to ${cell}; ${KEEP_IDS_AS_TEXT}` : undefined

export const none = (): BrokenLines => ({ broken: 0, firstBroken: [] })

export const add = (lines: BrokenLines, { line, text }: Row, reason: string): void => {
  if (++lines.broken <= LINES_SHOWN) lines.firstBroken.push({ line, text: text.trim().slice(0, SHOWN_MAX), reason })
}

export const describe = (head: string, { broken, firstBroken }: BrokenLines): string =>
  [
    head,
    ...firstBroken.map(({ line, reason, text }) => `  line ${line}: ${reason}: ${shown(text)}`),
    ...(broken > firstBroken.length ? [`  and ${broken - firstBroken.length} more`] : [])
  ].join("\n")
