/** The hashtags, links and posts that people talk about. */
import type { ReactNode } from "react"
import { TrendingLinks } from "../links/TrendingLinks.tsx"
import { ExploreHeader } from "../search/ExploreHeader.tsx"
import { Popular } from "../timelines/Popular.tsx"
import { Trends } from "./Trends.tsx"

export default function ExplorePage(): ReactNode {
  return (
    <>
      <ExploreHeader current="/explore" />
      <Trends isUnderTab />
      <TrendingLinks />
      <Popular />
    </>
  )
}
