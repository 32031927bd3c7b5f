/** The newest public posts of everybody. */
import type { ReactNode } from "react"
import { NextStep } from "../parts/NextStep.tsx"
import { Empty } from "../parts/States.tsx"
import { ExploreHeader } from "../search/ExploreHeader.tsx"
import { useWords } from "../words/Words.ts"
import { Timeline } from "./Timeline.tsx"

export default function PublicPage(): ReactNode {
  const words = useWords()
  return (
    <>
      <ExploreHeader current="/public" />
      <Timeline
        name={{ kind: "public" }}
        empty={
          <Empty title={words.publicEmpty}>
            <NextStep to="write" />
          </Empty>
        }
      />
    </>
  )
}
