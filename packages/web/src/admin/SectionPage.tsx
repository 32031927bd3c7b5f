/** One section of the administration area. */
import type { ReactNode } from "react"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { useWords } from "../words/Words.ts"
import { Frame } from "./Frame.tsx"
import { sections } from "./Sections.ts"

export default function SectionPage({ params, query }: PageProps): ReactNode {
  const words = useWords()
  const section = sections.find(({ name }) => name === params["section"])
  if (section === undefined) return <Missing />
  const { hint, title } = section.texts(words)
  return (
    <Frame section={section.name} title={title} hint={hint}>
      <section.Content query={query} />
    </Frame>
  )
}
