/** Reads XML and HTML with strict parsers. */
import { type DefaultTreeAdapterTypes, parse, parseFragment } from "parse5"
import { SaxesParser } from "saxes"

export interface Element {
  readonly name: string
  readonly attributes: Readonly<Record<string, string>>
  readonly children: Array<Element>
  /** The text directly in the element. */
  text: string
}

/** Throws unless the document is well-formed. */
export const readXml = (source: string): Element => {
  const open: Array<Element> = [{ name: "", attributes: {}, children: [], text: "" }]
  const parser = new SaxesParser({ xmlns: true })
  parser.on("opentag", (tag) => {
    const attributes = Object.fromEntries(Object.values(tag.attributes).map(({ name, value }) => [name, value]))
    const element = { name: tag.name, attributes, children: [], text: "" }
    open.at(-1)!.children.push(element)
    open.push(element)
  })
  parser.on("text", (text) => void (open.at(-1)!.text += text))
  parser.on("closetag", () => void open.pop())
  parser.write(source).close()
  return open[0]!
}

const elementOf = (node: DefaultTreeAdapterTypes.ParentNode): Element => ({
  name: node.nodeName,
  attributes: Object.fromEntries(("attrs" in node ? node.attrs : []).map(({ name, value }) => [name, value])),
  children: node.childNodes.flatMap((child) => "childNodes" in child ? [elementOf(child)] : []),
  text: node.childNodes.map((child) => "value" in child ? child.value : "").join("")
})

/** Parsers report these characters and keep them as text. Pages have them where the API's answers do. */
const harmless = ["control-character-in-input-stream", "noncharacter-in-input-stream"]

/** Reads a document or a fragment. Throws at any other parse error, although browsers would recover. */
export const readHtml = (source: string): Element => {
  const onParseError = ({ code, startOffset }: { code: string; startOffset: number }): void => {
    if (harmless.includes(code)) return
    throw new Error(`${code}: ${JSON.stringify(source.slice(Math.max(0, startOffset - 40), startOffset + 40))}`)
  }
  return elementOf(
    source.startsWith("<!doctype") ? parse(source, { onParseError }) : parseFragment(source, { onParseError })
  )
}

/** All elements below `root`, or those with a name. */
export const findAll = (root: Element, name?: string): ReadonlyArray<Element> =>
  root.children.flatMap((
    child
  ) => [...(name === undefined || child.name === name ? [child] : []), ...findAll(child, name)])

export const textOf = (root: Element, name: string): string | undefined => findAll(root, name)[0]?.text
