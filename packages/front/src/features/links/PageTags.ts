/** Reads what an HTML page says about itself, from Open Graph and from plain HTML. */
import { lengthsMax, type Preview } from "@rookery/domain/links/Card"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import { setImmediate } from "node:timers/promises"
import * as PageEncoding from "./PageEncoding.ts"

export interface PagePicture {
  readonly url: string
  readonly description: string
}

export interface PageTags extends Omit<Preview, "picture" | "url"> {
  readonly picture: PagePicture | undefined
  /** To try in this order if `picture` cannot be used. */
  readonly otherPictures: ReadonlyArray<PagePicture>
  /** Set if the page only passes its visitors on. */
  readonly refreshTo: string | undefined
  /** The URL of its oEmbed document, if it has no title that is meant for previews. */
  readonly oEmbed: string | undefined
  readonly isArticle: boolean
  readonly asksForPassword: boolean
}

interface Parsed {
  /** The first value under each name of a `meta` element. The names of other sources are in angle brackets. */
  readonly tags: ReadonlyMap<string, string>
  /** The names and values of all tags about pictures, in order. */
  readonly pictureTags: ReadonlyArray<readonly [name: string, value: string]>
}

/** The parser's work for a tag grows with the depth, so it stops there. */
const depthMax = 100
const tagsMax = 1_000
const pictureTagsMax = 100
/** Characters that are parsed before requests get a turn. */
const sliceLength = 32_768
/** A page that waits longer before it refreshes is meant to be read. */
const refreshSecondsMax = 10

const parse = async (html: string): Promise<Parsed> => {
  const { Parser } = await import("htmlparser2")
  const tags = new Map<string, string>()
  const pictureTags: Array<readonly [string, string]> = []
  const add = (name: string, value = ""): void => {
    if (value.trim() === "") return
    const isAboutPicture = name.startsWith("og:image") || name.startsWith("twitter:image")
    if (isAboutPicture && pictureTags.length < pictureTagsMax) pictureTags.push([name, value])
    if (!tags.has(name) && tags.size < tagsMax) tags.set(name, value)
  }
  const open: Array<string> = []
  let title = ""
  const parser = new Parser({
    onopentag: (element, { content, href, lang, name = "", property = "", type = "", ...more }) => {
      if (open.push(element) > depthMax) parser.pause()
      if (element === "html") add("<lang>", lang)
      if (element === "base") add("<base>", href)
      if (element === "link" && type.toLowerCase().endsWith("+oembed")) add("<oembed>", href)
      if (element === "input" && type.toLowerCase() === "password") add("<password>", type)
      if (element !== "meta") return
      const header = more["http-equiv"]?.toLowerCase()
      if (header === "refresh") add(open.includes("noscript") ? "<noscript refresh>" : "<refresh>", content)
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
  return { tags, pictureTags }
}

/** Returns one line, without characters that show nothing or reverse what follows. */
export const lineOf = (text: string, lengthMax: number): string => {
  const line = text.slice(0, 20 * lengthMax).replaceAll(/\s+/g, " ").replaceAll(
    /[\p{Cc}\u202A-\u202E\u2066-\u2069]/gu,
    ""
  ).trim()
  return (line.length <= lengthMax ? line : `${line.slice(0, lengthMax - 1)}…`).replaceAll(/\p{Cs}/gu, "")
}

/** Empty if the line is garbled: U+FFFD stands for bad bytes, and ESC for ISO-2022-JP that was not declared. */
export const legibleLineOf = (text: string, lengthMax: number): string => {
  const line = lineOf(text.replaceAll("\x1b", "\uFFFD"), lengthMax)
  return line.includes("\uFFFD") ? "" : line
}

/** Takes a text as each reading of the page has it. Empty if both are legible, and differ. */
const agreed = ([text = "", other = ""]: ReadonlyArray<string>): string => other === "" || other === text ? text : ""

const firstOf = ({ tags }: Parsed, names: ReadonlyArray<string>): string =>
  names.map((name) => tags.get(name)).find(Boolean) ?? ""

/** Web servers refuse longer requests. Signed addresses of pictures are often longer than a link may be. */
const addressLengthMax = 8_192

/** Undefined if the address is invalid or too long. Parsing blocks the event loop, so the source is measured too. */
const urlOf = (source: string, base: string, lengthMax = addressLengthMax): URL | undefined => {
  const url = Buffer.byteLength(source) > lengthMax ? null : URL.parse(source, base)
  return url !== null && url.href.length <= lengthMax ? url : undefined
}

/** Pictures of one page that are tried. Together, their downloads have the time of one request. */
export const picturesMax = 3
/** Addresses that are parsed to find these pictures. Some are repeated or invalid. */
const pictureSourcesMax = 10

/** The names of tags with the address of a picture, the preferred one first. */
const pictureNames = ["og:image", "og:image:secure_url", "og:image:url", "twitter:image", "twitter:image:src"]

/** Returns each picture once. In Open Graph, a description belongs to the `og:image` before it. */
const picturesOf = ({ pictureTags, tags }: Parsed, base: string): ReadonlyArray<PagePicture> => {
  const descriptionOf = (name: string, position: number): string | undefined => {
    if (name.startsWith("twitter:")) return tags.get("twitter:image:alt")
    const next = pictureTags.slice(position + 1).find(([later]) => later === "og:image" || later === "og:image:alt")
    return next?.[0] === "og:image:alt" ? next[1] : undefined
  }
  const sources = pictureNames.flatMap((name) => [...pictureTags.entries()].filter(([, [given]]) => given === name))
  const pictures = new Map<string, string>()
  for (const [position, [name, source]] of sources.slice(0, pictureSourcesMax)) {
    const url = urlOf(source, base)
    if (url === undefined || !["http:", "https:"].includes(url.protocol) || pictures.has(url.href)) continue
    // Many pages have one description, in any place.
    const general = pictures.size === 0 ? tags.get("og:image:alt") ?? tags.get("twitter:image:alt") : undefined
    pictures.set(url.href, legibleLineOf(descriptionOf(name, position) ?? general ?? "", lengthsMax.description))
    if (pictures.size === picturesMax) break
  }
  return Array.from(pictures, ([url, description]) => ({ url, description }))
}

const creatorOf = (handle: string, ownHost: string): string => {
  const [username = "", host] = handle.replace(/^@/, "").split("@")
  return host?.toLowerCase() === ownHost ? username : ""
}

const instantOf = (text: string): string => new Date(IsoTime.instantOrDayOf(text) ?? NaN).toJSON() ?? ""

/** Returns the address in a value such as `0; URL='/new'`; empty if it has none, or waits for long. */
const targetOf = (refresh: string): string => {
  const [start, seconds] = /^\s{0,20}(\d{1,9}|\.)[\d.]{0,9}[\s;,]{1,20}(?:url\s{0,20}=\s{0,20})?/i.exec(refresh) ?? []
  if (start === undefined || Number(seconds) > refreshSecondsMax) return ""
  const rest = refresh.slice(start.length)
  return rest.startsWith("'") || rest.startsWith('"') ? rest.split(rest[0]!)[1]! : rest
}

/**
 * Returns undefined for a page that has no title and points to none either. A text is left out if it is garbled, or
 * differs between the two encodings that a page declares. `ownHost` is the host in the addresses of this server's
 * accounts. `refresh` is the header of that name.
 */
export const read = async (
  bytes: Buffer,
  contentType: string,
  url: URL,
  ownHost: string,
  refresh = ""
): Promise<PageTags | undefined> => {
  const readings = await Promise.all((await PageEncoding.readingsOf(bytes, contentType)).map(parse))
  const parsed = readings[0]!
  const first = (...names: ReadonlyArray<string>) => firstOf(parsed, names)
  const shown = (lengthMax: number, ...names: ReadonlyArray<string>) =>
    agreed(readings.map((reading) => legibleLineOf(firstOf(reading, names), lengthMax)))
  const short = (...names: ReadonlyArray<string>) => shown(lengthsMax.name, ...names)
  const base = (urlOf(first("<base>"), url.href, lengthsMax.url) ?? url).href
  const resolved = (source: string) => source === "" ? undefined : urlOf(source, base)?.href
  const forPreviews = lineOf(first("og:title", "twitter:title"), lengthsMax.title)
  const titleNames = forPreviews === "" ? ["<title>"] : ["og:title", "twitter:title"]
  const givenTitle = lineOf(first(...titleNames), lengthsMax.title)
  const title = shown(lengthsMax.title, ...titleNames)
  // Without scripts, link shorteners pass visitors on, and real pages send them to a complaint.
  const withoutScripts = givenTitle === "" || /^https?:|^redirect/i.test(givenTitle) ? first("<noscript refresh>") : ""
  const target = resolved(targetOf(refresh || first("<refresh>") || withoutScripts))?.split("#")[0]
  const refreshTo = forPreviews === "" && target !== url.href.split("#")[0] ? target : undefined
  const oEmbed = forPreviews === "" ? resolved(first("<oembed>")) : undefined
  if (title === "" && refreshTo === undefined && oEmbed === undefined) return undefined
  const pictures = readings.map((reading) => picturesOf(reading, base))
  const [picture, ...otherPictures] = pictures[0]!.map((one, at) => ({
    ...one,
    description: agreed(pictures.map((list) => list[at]?.description ?? ""))
  }))
  return {
    refreshTo,
    oEmbed,
    isArticle: short("og:type") === "article",
    asksForPassword: parsed.tags.has("<password>"),
    title,
    description: shown(lengthsMax.description, "og:description", "twitter:description", "description"),
    siteName: short("og:site_name"),
    authorName: short("author", "og:author"),
    creator: creatorOf(short("fediverse:creator"), ownHost),
    language: /^[a-z]{2,3}(?![a-z])/.exec(short("og:locale", "<lang>").toLowerCase())?.[0] ?? "",
    publishedAt: instantOf(short("article:published_time")),
    picture,
    otherPictures
  }
}
