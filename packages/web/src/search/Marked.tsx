/** Marks the matches in the results of a search. */
import { type ComponentProps, type ReactNode, useMemo } from "react"
import type { TimelineName, WithWordForms } from "../api/Queries.ts"
import { isServer } from "../Platform.ts"
import { MarkContext, type Marks } from "../posts/Marks.tsx"
import { Timeline, useTimeline } from "../timelines/Timeline.tsx"
import { type Finder, makeFinder } from "./Matches.ts"

/** Works on text nodes, so that no match is inside a tag or an entity. */
const markBelow = (node: Node, find: Finder): void => {
  if (!(node instanceof Text)) return Array.from(node.childNodes).forEach((child) => markBelow(child, find))
  for (const [start, end] of find(node.data).toReversed()) {
    const range = new Range()
    range.setStart(node, start)
    range.setEnd(node, end)
    range.surroundContents(document.createElement("mark"))
  }
}

const markText = (text: string, find: Finder): ReactNode => {
  const ranges = find(text)
  const parts = ranges.flatMap(([start, end], i) => [
    text.slice(ranges[i - 1]?.[1] ?? 0, start),
    <mark key={start}>{text.slice(start, end)}</mark>
  ])
  return [...parts, text.slice(ranges.at(-1)?.[1] ?? 0)]
}

interface MarkedProps {
  readonly query: string
  readonly pages: ReadonlyArray<object & WithWordForms>
  readonly children: ReactNode
}

export const Marked = ({ children, pages, query }: MarkedProps): ReactNode => {
  const forms = [...new Set(pages.flatMap(({ wordForms = [] }) => wordForms))].join(" ")
  const marks = useMemo((): Marks => {
    const find = makeFinder(query, forms.split(" "))
    const inHtml = (html: string): string => {
      const template = document.createElement("template")
      template.innerHTML = html
      markBelow(template.content, find)
      return template.innerHTML
    }
    return { inHtml, inText: (text) => markText(text, find) }
  }, [forms, query])
  return isServer ? children : <MarkContext value={marks}>{children}</MarkContext>
}

export const SearchTimeline = (
  props: ComponentProps<typeof Timeline> & { readonly name: Extract<TimelineName, { readonly kind: "search" }> }
): ReactNode => (
  <Marked query={props.name.text} pages={useTimeline(props.name).query.data?.pages ?? []}>
    <Timeline {...props} />
  </Marked>
)
