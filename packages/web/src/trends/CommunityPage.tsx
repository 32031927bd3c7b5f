/** All posts that are popular in the reader's community. */
import type { ReactNode } from "react"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Popular } from "../timelines/Popular.tsx"
import { Timeline } from "../timelines/Timeline.tsx"
import { useWords } from "../words/Words.ts"

export default function CommunityPage(): ReactNode {
  return (
    <>
      <PageHeader title={useWords().community} hasBack />
      <Timeline name={{ kind: "community" }} empty={<Popular />} />
    </>
  )
}
