/** For places that show only lines of text, such as mails and excerpts. */

/** The signs for marks without which a text would say something else. */
export const signs: Readonly<Record<string, string>> = {
  "<del>": "~~",
  "</del>": "~~",
  "<blockquote>": "“",
  "</blockquote>": "”"
}

const blockTag = /<(\/?)(p|blockquote|pre|[ou]l|li)(?: (?:start|value)="([0-9]+)")?>/g

/**
 * Turns the quotations, lists and code blocks in the HTML of a post into paragraphs and line breaks. Items keep their
 * bullets and numbers, and quoted or struck words get `signs`. Only code has line feeds.
 */
export const flattened = (content: string): string => {
  const html = content.replaceAll(/<\/?del>/g, (tag) => signs[tag]!)
  if (!/<(?:blockquote|pre|[ou]l)\b/.test(html)) return html
  const paragraphs: Array<Array<string>> = [[]]
  /** The next number of each open list; NaN for bullets. */
  const lists: Array<number> = []
  let [at, bullet] = [0, ""]
  /** The paragraph that has the latest line. */
  let latest: Array<string> = []
  for (const { 0: tag, 1: slash, 2: name, 3: number, index } of html.matchAll(blockTag)) {
    if (index > at) {
      latest = paragraphs.at(-1)!
      latest.push(bullet + html.slice(at, index).replaceAll("\n", "<br />"))
      bullet = ""
    }
    at = index + tag.length
    if (lists.length === 0) paragraphs.push([])
    if (name === "blockquote") {
      if (slash === "") bullet += signs[tag]!
      else if (bullet.endsWith(signs["<blockquote>"]!)) bullet = bullet.slice(0, -1)
      else latest.push((latest.pop() ?? "") + signs[tag]!)
    } else if (name === "ol" || name === "ul") {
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
