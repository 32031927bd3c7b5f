/**
 * The one place that turns the text of a post into its words, its tokens and its markup. Read `post.text` itself only
 * to store it, or to hand it back to its author. The web app uses this module too, so it imports nothing of Effect.
 */
import * as ClockCache from "../structures/ClockCache.ts"
import * as TextTokens from "../text/TextTokens.ts"
import * as Formats from "./Formats.ts"
import * as Markdown from "./Markdown.ts"
import * as Reading from "./Reading.ts"

/** A stored post or draft has its format in its parts. A text that is being written has `format`. */
export interface Source {
  readonly text: string
  readonly parts?: string | null | undefined
  readonly format?: Formats.Format | undefined
}

/** Parses only parts that may have a format. */
export const formatOf = ({ format, parts }: Omit<Source, "text">): Formats.Format =>
  format ?? (parts?.includes('"format":') === true && JSON.parse(parts).format === "markdown" ? "markdown" : "plain")

/** Whether a text is read otherwise than a plain one might be. */
const mayHaveMarks = (source: Source): boolean => formatOf(source) === "markdown" && Formats.mayHaveMarks(source.text)

/** Completes the sentence "Text …", if a text must be refused. Its length is checked as for a plain one. */
export const problemOf = (source: Source): string | undefined =>
  mayHaveMarks(source) ? Markdown.problemOf(source.text) : undefined

/** Rendering, filters and timelines each read a post, and parsing costs far more than any of them. */
const recent = ClockCache.make<string, Reading.Reading>(8 * 1024 * 1024)

const bytesOf = (text: string, { marks, tokens, words }: Reading.Reading): number =>
  200 + 2 * (text.length + words.length) + 100 * (marks.length + tokens.length)

const formatted = (text: string): Reading.Reading => {
  const slot = recent.find(text, 0)
  if (slot !== -1) return recent.valueAt(slot)
  const reading = Markdown.read(text)
  recent.set(text, reading, bytesOf(text, reading), Infinity)
  return reading
}

export const read = (source: Source): Reading.Reading =>
  mayHaveMarks(source) ? formatted(source.text) : Reading.ofPlain(source.text)

export const wordsOf = (source: Source): string => mayHaveMarks(source) ? formatted(source.text).words : source.text

/** Returns the normalized hashtags, without duplicates. */
export const tagsOf = (source: Source): ReadonlyArray<string> =>
  mayHaveMarks(source) ? TextTokens.tagsAmong(formatted(source.text).tokens) : TextTokens.tagsOf(source.text)

/** Returns the usernames of `host` that a text mentions, in lower case and without duplicates. */
export const namesOf = (source: Source, host: string): ReadonlyArray<string> =>
  TextTokens.namesAmong(read(source).tokens, host)

/**
 * Like `TextTokens.namesAfterEdit`, in any format. A change of the format alone gives a private post no new reader, as
 * it would if a name in its code became a mention.
 */
export const namesAfterEdit = (
  edit: Source,
  host: string,
  before: Source & TextTokens.EditedPost
): ReadonlyArray<string> => {
  const [format, earlier] = [formatOf(edit), formatOf(before)]
  if (format === "plain" && earlier === "plain") return TextTokens.namesAfterEdit(edit.text, host, before)
  const names = namesOf(edit, host)
  if (before.visibility === "public" || before.visibility === "unlisted") return names
  const asNow = read({ text: before.text, format }).tokens
  const unmeant = new Set(asNow.flatMap((token) => token.kind === "mention" ? [token.name.toLowerCase()] : []))
  for (const { username } of before.mentions) unmeant.delete(username.toLowerCase())
  const { tokens, words } = read(edit)
  for (const name of format === earlier ? TextTokens.namesSetApart(words, tokens) : []) unmeant.delete(name)
  return names.filter((name) => !unmeant.has(name))
}
