/**
 * The one place that turns the text of a post into its words, its tokens and its markup. Read `post.text` itself only
 * to store it, or to hand it back to its author. The web app uses this module too, so it imports nothing of Effect.
 */
import * as ClockCache from "../structures/ClockCache.ts"
import * as TextTokens from "../text/TextTokens.ts"
import { signs } from "./FlatHtml.ts"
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

/** The words for a reader who gets no markup. Quoted and struck words, and the items of lists, have signs. */
export const shownOf = (source: Source): string => {
  const { marks, words } = read(source)
  let [shown, at] = ["", 0]
  for (const { end, html, start } of marks) {
    const isBullet = html.endsWith("<li>") && words.slice(start, end).trim() === ""
    shown += words.slice(at, end) + (isBullet ? "• " : signs[html] ?? "")
    at = end
  }
  return shown + words.slice(at)
}

/** Returns the normalized hashtags, without duplicates. */
export const tagsOf = (source: Source): ReadonlyArray<string> =>
  mayHaveMarks(source) ? TextTokens.tagsAmong(formatted(source.text).tokens) : TextTokens.tagsOf(source.text)

/** Whether release 0.5 may have found this hashtag in a formatted post, such as `garden_` in `_in the #garden_`. */
export const hadTag = (post: Source & { readonly editedAt: unknown }, tag: string): boolean =>
  (post.editedAt === null || tag.endsWith("_")) && mayHaveMarks(post) && TextTokens.tagsOf(post.text).includes(tag)

/** Returns the usernames of `host` that a text mentions, in lower case and without duplicates. */
export const namesOf = (source: Source, host: string): ReadonlyArray<string> =>
  TextTokens.namesAmong(read(source).tokens, host)

/**
 * Returns the usernames that a text does not mention, but would in another reading of its marks: `bob_` for
 * `my _id, @bob_`, and `anna` for `**@ann**a`. `isFormatIgnored` is for a plain text that was meant as Markdown.
 */
export const unclearNamesOf = (source: Source, host: string, isFormatIgnored: boolean): ReadonlyArray<string> => {
  if (!isFormatIgnored && !mayHaveMarks(source)) return []
  const names = new Set(namesOf(source, host))
  const { tokens, unclear = [], words } = read({ text: source.text, format: "markdown" })
  const ends = new Map(tokens.map(({ end, start }) => [start, end]))
  const others = isFormatIgnored
    ? TextTokens.namesAmong(tokens, host).filter((name) => names.has(`${name}_`) || names.has(`${name}__`))
    : TextTokens.namesAmong(TextTokens.parse(words).filter(({ end, start }) => (ends.get(start) ?? end) < end), host)
  const spellings = unclear.filter((all) => all.some((name) => names.has(name))).flat()
  return [...new Set([...others, ...spellings])].filter((name) => name !== "" && !names.has(name))
}

const typedApart = ({ text }: Source): ReadonlyArray<string> => TextTokens.namesSetApart(text, TextTokens.parse(text))

/**
 * Like `TextTokens.namesAfterEdit`, in any format. A change of the format alone gives a private post no new reader, as
 * it would if a name in its code became a mention. Nor does it gain or lose one because an earlier version read its
 * marks otherwise.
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
  const [apart, wereApart] = [typedApart(edit), typedApart(before)]
  const isAdded = (name: string): boolean =>
    format === earlier && apart.filter((one) => one === name).length > wereApart.filter((one) => one === name).length
  const [typed, readBefore] = [TextTokens.namesOf(edit.text, host), namesOf(before, host)]
  const kept = before.mentions.map(({ username }) => username.toLowerCase())
    .filter((name) => typed.includes(name) && !readBefore.includes(name))
  const meant = names.filter((name) => !unmeant.has(name) || isAdded(name))
  return [...new Set([...meant, ...kept])].slice(0, TextTokens.mentionsMax)
}
