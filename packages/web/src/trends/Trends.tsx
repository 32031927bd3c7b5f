/** The hashtags that people talk about. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { trendingTagsQuery } from "../api/Queries.ts"
import { useWords } from "../words/Words.ts"

/** Under the tab "Trending", the title says only what trends. */
export const Trends = ({ isUnderTab = false }: { readonly isUnderTab?: boolean }): ReactNode => {
  const words = useWords()
  const { data: tags = [] } = useQuery(trendingTagsQuery(useApi()))
  if (tags.length === 0) return null
  return (
    <section className="trending">
      <h2 className="section-title">{isUnderTab ? words.hashtags : words.trending}</h2>
      <ul className="trends">
        {tags.map(({ history, name }) => (
          <li key={name}>
            <a href={`/tags/${encodeURIComponent(name)}`} dir="auto">#{name}</a>
            <span className="quiet">{words.talking(Number(history?.[0]?.accounts ?? 0))}</span>
          </li>
        ))}
      </ul>
    </section>
  )
}
