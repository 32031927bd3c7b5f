/** Underscores at the end of a link, a mention or a hashtag may belong to it, or end emphasis: `_for you, @bob_`. */
import * as TextTokens from "../text/TextTokens.ts"
import { hide } from "./Accidents.ts"
import { sidesOf } from "./Emphasis.ts"

/** Like `TextTokens.parse`, but a token may also follow the underscores that begin emphasis. */
export const tokensOf = (source: string): ReadonlyArray<TextTokens.Part> =>
  TextTokens.parse(source.replaceAll(/(?<![\p{L}\p{N}_])_{1,3}(?=[@#\uff20\uff03])/gu, hide))

/** Returns where the underscores at the end of a token begin. */
export const startOf = (source: string, { end }: TextTokens.Part): number => {
  let at = end
  while (source[at - 1] === "_") at--
  return at
}

export interface Decided {
  readonly masked: string
  /** For each mention that can be read in several ways, its possible names in lower case. */
  readonly unclear: ReadonlyArray<ReadonlyArray<string>>
}

/** Emphasis around the name alone, or around its whole line, leaves no doubt. But `_user_id` may begin none. */
const isClear = (source: string, opener: { start: number; end: number }, token: TextTokens.Part): boolean =>
  opener.end === token.start ||
  ((source[opener.start - 1] ?? "\n") === "\n" && !/^[a-z0-9]+_/i.test(source.slice(opener.end, token.start)) &&
    /^[ .!?。]{0,4}(?:\n|$)/.test(source.slice(token.end, token.end + 5)))

/** The name with and without the underscores that may end emphasis. */
export const spellingsOf = (name: string): ReadonlyArray<string> =>
  ["", "_", "__", "___"].filter((tail) => name.endsWith(tail)).map((tail) => name.slice(0, name.length - tail.length))

/**
 * Hides the underscores that belong to their token: those for which no emphasis is open, or whose emphasis ends later.
 * All other signs inside the tokens are hidden in `text` already.
 */
export const decide = (source: string, text: string, tokens: ReadonlyArray<TextTokens.Part>): Decided => {
  const byEnd = new Map(tokens.filter(({ end }) => text[end - 1] === "_").map((token) => [token.end, token]))
  if (byEnd.size === 0) return { masked: text, unclear: [] }
  const runs = [...text.matchAll(/`[^`\n]{0,200}`|\\.|_+/g)].filter(([signs]) => signs[0] === "_")
    .map(({ 0: { length }, index }) => ({
      start: index,
      end: index + length,
      ...sidesOf(source, index, index + length)
    }))
    .filter(({ closes, opens }) => closes || opens)
  const unclear: Array<ReadonlyArray<string>> = []
  let [masked, open] = ["", 0]
  for (const [i, { closes, end, opens, start }] of runs.entries()) {
    const [token, before, next] = [byEnd.get(end), runs[i - 1], runs[i + 1]]
    if (token === undefined) {
      open = closes && open > 0 ? Math.max(0, open - (end - start)) : open + (opens ? end - start : 0)
      continue
    }
    const isAround = before?.end === token.start
    const endsLater = next?.opens === false && next.end - next.start >= open &&
      !source.slice(end, next.start).includes("\n") && !(isAround && byEnd.has(next.end))
    const closing = endsLater ? 0 : Math.min(open, end - start)
    if (open > 0 && token.kind === "mention") {
      const isOneLine = !source.slice(before!.end, start).includes("\n")
      if (closing < open || !isOneLine || !isClear(source, before!, token)) {
        unclear.push(spellingsOf(token.name.toLowerCase()))
      }
    }
    open -= closing
    masked += text.slice(masked.length, start) + hide(text.slice(start, end - closing))
  }
  return { masked: masked + text.slice(masked.length), unclear }
}
