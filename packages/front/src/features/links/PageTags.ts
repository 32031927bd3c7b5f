/** Reads what an HTML page says about itself, from Open Graph and from plain HTML. */
import { lengthsMax, type Preview } from "@rookery/domain/links/Card"
import { isUtf8 } from "node:buffer"
import { setImmediate } from "node:timers/promises"

export interface PageTags extends Omit<Preview, "picture" | "url"> {
  readonly picture: { readonly url: string; readonly description: string } | undefined
}

/** The first value under each name of a `meta` element. The names of other sources are in angle brackets. */
type Tags = ReadonlyMap<string, string>

/** The parser's work for a tag grows with the depth, so it stops there. */
const depthMax = 100
const tagsMax = 1_000
/** Characters that are parsed before requests get a turn. */
const sliceLength = 32_768
/** A declaration of the encoding should be in the first kilobyte, but browsers also find later ones. */
const declarationBytesMax = 65_536

const charsetIn = (text: string | undefined): string | undefined =>
  /(?:charset|encoding) ?= ?["']?([\w:.-]{1,40})/i.exec(text ?? "")?.[1]

const tagsOf = async (html: string): Promise<Tags> => {
  const { Parser } = await import("htmlparser2")
  const tags = new Map<string, string>()
  const add = (name: string, value = ""): void => {
    if (value.trim() !== "" && !tags.has(name) && tags.size < tagsMax) tags.set(name, value)
  }
  const open: Array<string> = []
  let title = ""
  const parser = new Parser({
    onopentag: (element, { charset, content, href, lang, name = "", property = "", ...more }) => {
      if (open.push(element) > depthMax) parser.pause()
      if (element === "html") add("<lang>", lang)
      if (element === "base") add("<base>", href)
      if (element !== "meta") return
      add("<charset>", more["http-equiv"]?.toLowerCase() === "content-type" ? charsetIn(content) : charset)
      for (const key of `${property} ${name}`.toLowerCase().split(" ", 8)) add(key, content)
    },
    ontext: (text) => {
      if (open.at(-1) === "title" && !open.includes("svg")) title += text
    },
    onclosetag: () => open.pop() === "title" && add("<title>", title)
  })
  for (let at = 0; at < html.length && open.length <= depthMax; at += sliceLength) {
    parser.write(html.slice(at, at + sliceLength))
    await setImmediate()
  }
  return tags
}

/** Returns the standard name of an encoding; undefined for an unknown one. */
const encodingNamed = (label: string | undefined): string | undefined => {
  try {
    return label === undefined ? undefined : new TextDecoder(label).encoding
  } catch {
    return undefined
  }
}

const byteOrderMarks = { efbbbf: "utf-8", feff: "utf-16be", fffe: "utf-16le" }

/** Looks where browsers look, in their order. */
const encodingOf = async (bytes: Buffer, contentType: string): Promise<string> => {
  const start = bytes.toString("hex", 0, 3)
  const marked = Object.entries(byteOrderMarks).find(([mark]) => start.startsWith(mark))?.[1]
  const sent = marked ?? encodingNamed(charsetIn(contentType))
  if (sent !== undefined) return sent
  const head = bytes.toString("latin1", 0, declarationBytesMax)
  const inXml = head.startsWith("<?xml") ? charsetIn(head.slice(0, head.indexOf(">"))) : undefined
  const declared = encodingNamed((await tagsOf(head)).get("<charset>") ?? inXml)
  // A page that could be read this far is not in UTF-16.
  if (declared !== undefined) return declared.startsWith("utf-16") ? "utf-8" : declared
  // The page may be cut inside a character.
  return isUtf8(bytes.subarray(0, bytes.lastIndexOf(">"))) ? "utf-8" : "windows-1252"
}

/** Returns one line, without characters that show nothing or reverse what follows. */
export const lineOf = (text: string, lengthMax: number): string => {
  const line = text.slice(0, 20 * lengthMax).replaceAll(/\s+/g, " ").replaceAll(
    /[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu,
    ""
  ).trim()
  return (line.length <= lengthMax ? line : `${line.slice(0, lengthMax - 1)}…`).replaceAll(/\p{Cs}/gu, "")
}

const creatorOf = (handle: string, ownHost: string): string => {
  const [username = "", host] = handle.replace(/^@/, "").split("@")
  return host?.toLowerCase() === ownHost ? username : ""
}

const instantOf = (text: string): string => /^\d{4}-/.test(text) ? new Date(text).toJSON() ?? "" : ""

/** Returns undefined for a page without a title. `ownHost` is the host in the addresses of this server's accounts. */
export const read = async (
  bytes: Buffer,
  contentType: string,
  url: URL,
  ownHost: string
): Promise<PageTags | undefined> => {
  const tags = await tagsOf(new TextDecoder(await encodingOf(bytes, contentType)).decode(bytes, { stream: true }))
  const first = (...names: ReadonlyArray<string>) => names.map((name) => tags.get(name)).find(Boolean) ?? ""
  const short = (...names: ReadonlyArray<string>) => lineOf(first(...names), lengthsMax.name)
  const title = lineOf(first("og:title", "twitter:title", "<title>"), lengthsMax.title)
  if (title === "") return undefined
  const source = first("og:image", "og:image:secure_url", "og:image:url", "twitter:image", "twitter:image:src")
  const picture = source === "" ? null : URL.parse(source, (URL.parse(first("<base>"), url.href) ?? url).href)
  return {
    title,
    description: lineOf(first("og:description", "twitter:description", "description"), lengthsMax.description),
    siteName: short("og:site_name"),
    authorName: short("author", "og:author"),
    creator: creatorOf(short("fediverse:creator"), ownHost),
    language: /^[a-z]{2,3}(?![a-z])/.exec(short("og:locale", "<lang>").toLowerCase())?.[0] ?? "",
    publishedAt: instantOf(short("article:published_time")),
    picture: picture === null
      ? undefined
      : { url: picture.href, description: lineOf(first("og:image:alt", "twitter:image:alt"), lengthsMax.description) }
  }
}
