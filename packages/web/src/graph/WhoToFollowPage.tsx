/** People whom the reader may want to follow. */
import type { ReactNode } from "react"
import { ExploreHeader } from "../search/ExploreHeader.tsx"
import { FirstPeople } from "../welcome/FirstPeople.tsx"
import { Suggestions } from "./Suggestions.tsx"

export default function WhoToFollowPage(): ReactNode {
  return (
    <>
      <ExploreHeader current="/people" />
      <Suggestions empty={<FirstPeople />} />
    </>
  )
}
