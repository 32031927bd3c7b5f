/** Reads an oEmbed document, in JSON or XML. Its `html` is never used, since that would load from other sites. */
import { lengthsMax } from "@rookery/domain/links/Card"
import { Option, Schema } from "effect"
import { legibleLineOf, type PageTags } from "./PageTags.ts"

type Fields = Readonly<Record<string, unknown>>

const fieldsOfJson = Schema.decodeUnknownOption(Schema.fromJsonString(Schema.Record(Schema.String, Schema.Unknown)))

const fieldsOfXml = async (xml: string): Promise<Fields> => {
  const { Parser } = await import("htmlparser2")
  const fields = new Map<string, string>()
  const open: Array<string> = []
  const parser = new Parser(
    {
      onopentag: (element) => open.push(element) > 10 && parser.pause(),
      onclosetag: () => open.pop(),
      ontext: (text) => {
        if (open.length === 2 && open[0] === "oembed") {
          fields.set(open[1]!, (fields.get(open[1]!) ?? "") + text)
        }
      }
    },
    { xmlMode: true }
  )
  parser.write(xml)
  return Object.fromEntries(fields)
}

/** Returns the page's tags with the document's title, and with what else they lack. */
export const addTo = async (tags: PageTags, bytes: Buffer, url: URL): Promise<PageTags> => {
  const { decodeLossy } = await import("@rookery/domain/text/Encoding")
  const text = decodeLossy(bytes).trimStart()
  const document = text.startsWith("<") ? await fieldsOfXml(text) : Option.getOrUndefined(fieldsOfJson(text))
  const line = (name: string, lengthMax: number): string => {
    const value = document?.[name]
    return typeof value === "string" ? legibleLineOf(value, lengthMax) : ""
  }
  const source = line("thumbnail_url", lengthsMax.url)
  const thumbnail = source === "" ? undefined : URL.parse(source, url.href)?.href
  const pictures = tags.picture === undefined ? [] : [tags.picture, ...tags.otherPictures]
  if (thumbnail !== undefined && pictures.every((known) => known.url !== thumbnail)) {
    pictures.push({ url: thumbnail, description: "" })
  }
  return {
    ...tags,
    title: line("title", lengthsMax.title) || tags.title,
    siteName: tags.siteName || line("provider_name", lengthsMax.name),
    authorName: tags.authorName || line("author_name", lengthsMax.name),
    picture: pictures[0],
    otherPictures: pictures.slice(1)
  }
}
