/** The public posts that share one link. */
import type { ReactNode } from "react"
import type { PageProps } from "../navigation/Page.ts"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { Timeline } from "../timelines/Timeline.tsx"
import { useWords } from "../words/Words.ts"

export default function LinkPage({ query }: PageProps): ReactNode {
  const words = useWords()
  return (
    <>
      <PageHeader title={words.sharedLinks} hasBack />
      <Timeline
        name={{ kind: "link", url: query.get("url") ?? "" }}
        empty={
          <Empty title={words.publicEmpty}>
            <NextStep to="explore" />
          </Empty>
        }
      />
    </>
  )
}
