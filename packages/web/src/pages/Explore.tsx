/** The hashtags and posts that people talk about. */
import type { ReactNode } from "react"
import { ExploreHeader } from "../explore/ExploreHeader.tsx"
import { Trends } from "../explore/Trends.tsx"
import { Popular } from "../timelines/Popular.tsx"

export default function ExplorePage(): ReactNode {
  return <><ExploreHeader current="/explore" /><Trends /><Popular /></>
}
