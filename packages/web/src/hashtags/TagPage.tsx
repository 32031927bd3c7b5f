/** The posts with one hashtag. */
import type { ReactNode } from "react"
import type { PageProps } from "../navigation/Page.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { Timeline } from "../timelines/Timeline.tsx"
import { useWords } from "../words/Words.ts"
import { FollowTagButton } from "./FollowTagButton.tsx"

export default function TagPage({ params }: PageProps): ReactNode {
  const words = useWords()
  const tag = params["tag"]!
  return (
    <>
      <PageHeader title={`#${tag}`} hasBack>
        <FollowTagButton tag={tag} />
      </PageHeader>
      <Timeline
        name={{ kind: "tag", tag }}
        empty={
          <Empty title={words.tagEmpty}>
            <a className="button" href={`/write?${new URLSearchParams({ text: `#${tag}` })}`}>{words.writePost}</a>
          </Empty>
        }
      />
    </>
  )
}
