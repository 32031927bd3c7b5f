/** Marks the matches in the results of a search. */
import { type ComponentProps, type ReactNode, useMemo } from "react"
import type { TimelineName, WithWordForms } from "../api/Queries.ts"
import { isServer } from "../Platform.ts"
import { MarkContext } from "../posts/PostText.tsx"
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

interface MarkedProps {
  readonly query: string
  readonly pages: ReadonlyArray<object & WithWordForms>
  readonly children: ReactNode
}

export const Marked = ({ children, pages, query }: MarkedProps): ReactNode => {
  const forms = [...new Set(pages.flatMap(({ wordForms = [] }) => wordForms))].join(" ")
  const mark = useMemo(() => {
    const find = makeFinder(query, forms.split(" "))
    return (html: string): string => {
      const template = document.createElement("template")
      template.innerHTML = html
      markBelow(template.content, find)
      return template.innerHTML
    }
  }, [forms, query])
  return isServer ? children : <MarkContext value={mark}>{children}</MarkContext>
}

export const SearchTimeline = (
  props: ComponentProps<typeof Timeline> & { readonly name: Extract<TimelineName, { readonly kind: "search" }> }
): ReactNode => (
  <Marked query={props.name.text} pages={useTimeline(props.name).query.data?.pages ?? []}>
    <Timeline {...props} />
  </Marked>
)
