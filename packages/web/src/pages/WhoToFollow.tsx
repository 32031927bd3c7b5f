/** People whom the reader may want to follow. */
import type { ReactNode } from "react"
import { ExploreHeader } from "../explore/ExploreHeader.tsx"
import { Suggestions } from "../people/Suggestions.tsx"

export default function WhoToFollowPage(): ReactNode {
  return <><ExploreHeader current="/people" /><Suggestions /></>
}
