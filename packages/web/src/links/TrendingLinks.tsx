/** The links that people share most, each with the way to their posts. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { useWords } from "../words/Words.ts"
import { CardView } from "./CardView.tsx"
import { trendingLinksQuery } from "./Queries.ts"

export const TrendingLinks = (): ReactNode => {
  const words = useWords()
  const { data: links = [] } = useQuery(trendingLinksQuery(useApi()))
  return links.length > 0 && (
    <section>
      <h2 className="section-title">{words.sharedLinks}</h2>
      {links.map((link) => (
        <div key={link.url} className="trending-link">
          <CardView card={link} />
          <a href={`/explore/link?${new URLSearchParams({ url: link.url })}`}>
            {/* Just after midnight, most people have shared it yesterday. */}
            {words.talking(Math.max(...link.history.slice(0, 2).map(({ accounts }) => Number(accounts))))}
          </a>
        </div>
      ))}
    </section>
  )
}
