/** For places that show only lines of text, such as mails and excerpts. */

const blockTag = /<(\/?)(p|blockquote|pre|[ou]l|li)(?: (?:start|value)="([0-9]+)")?>/g

/**
 * Turns the quotations, lists and code blocks in the HTML of a post into paragraphs and line breaks. Items keep their
 * bullets and numbers. Only code has line feeds.
 */
export const flattened = (html: string): string => {
  if (!/<(?:blockquote|pre|[ou]l)\b/.test(html)) return html
  const paragraphs: Array<Array<string>> = [[]]
  /** The next number of each open list; NaN for bullets. */
  const lists: Array<number> = []
  let [at, bullet] = [0, ""]
  for (const { 0: tag, 1: slash, 2: name, 3: number, index } of html.matchAll(blockTag)) {
    if (index > at) {
      paragraphs.at(-1)!.push(bullet + html.slice(at, index).replaceAll("\n", "<br />"))
      bullet = ""
    }
    at = index + tag.length
    if (lists.length === 0) paragraphs.push([])
    if (name === "ol" || name === "ul") {
      if (slash === "") lists.push(name === "ol" ? Number(number ?? 1) : Number.NaN)
      else lists.pop()
    } else if (name === "li" && slash === "") {
      const next = Number(number ?? lists.at(-1))
      lists[lists.length - 1] = next + 1
      bullet += Number.isNaN(next) ? "• " : `${next}. `
    }
  }
  if (at < html.length) paragraphs.at(-1)!.push(html.slice(at))
  return paragraphs.map((lines) => lines.length === 0 ? "" : `<p>${lines.join("<br />")}</p>`).join("")
}
