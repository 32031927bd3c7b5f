/** The formats of posts, for code that does not need the parser. */

export type Format = "plain" | "markdown"

/** The values of `content_type`. */
export const contentTypes = { plain: "text/plain", markdown: "text/markdown" } as const

/** Everything but Markdown is plain text. */
export const formatNamed = (contentType: string): Format =>
  contentType.split(";", 1)[0]!.trim().toLowerCase() === contentTypes.markdown ? "markdown" : "plain"

/** A cheap check. Any other text means the same in both formats. */
export const mayHaveMarks = (text: string): boolean =>
  /[*`\\]|~~|\]\(|(?<![A-Za-z0-9])_|-[ :]{0,2}\||^[ \t]*(?:>|---|(?:[-+]|#{1,6}|[0-9]{1,9}[.)])[ \t])/m.test(text)
