/** Changes the mentions of a post in the text that its author typed, in any format. */
import type * as TextTokens from "../text/TextTokens.ts"
import * as PostText from "./PostText.ts"

type Token = Extract<TextTokens.Part, { kind: "mention" }>

const signsIn = (text: string): ReadonlyArray<number> => Array.from(text.matchAll(/[@\uff20]/g), ({ index }) => index)

/** Returns where a mention of `length` characters ends in the typed text, which may escape some of them: `@a\_b`. */
const endOf = (text: string, start: number, length: number): number => {
  let end = start
  for (let i = 0; i < length; i++) end += text[end] === "\\" ? 2 : 1
  return end
}

/**
 * Replaces each mention for which `replace` returns a text. The parser's positions are in the words without their marks.
 * The words have all `@` of the typed text, in the same order, so counting these signs leads back to the typed text.
 */
export const replaced = (source: PostText.Source, replace: (mention: Token) => string | undefined): string => {
  const { text } = source
  const { tokens, words } = PostText.read(source)
  const [typed, read] = [signsIn(text), signsIn(words)]
  let [result, at, sign] = ["", 0, 0]
  for (const token of tokens) {
    const replacement = token.kind === "mention" ? replace(token) : undefined
    if (replacement === undefined) continue
    sign = read.indexOf(token.start, sign)
    const start = typed[sign]!
    result += text.slice(at, start) + replacement
    at = endOf(text, start, token.end - token.start)
  }
  return result + text.slice(at)
}

/** Replaces the name in each mention for which `rename` returns one, whatever its domain. */
export const withNames = (source: PostText.Source, rename: (name: string) => string | undefined): string =>
  replaced(source, ({ domain, name }) => {
    const renamed = rename(name)
    return renamed && `@${renamed}${domain === undefined ? "" : `@${domain}`}`
  })
