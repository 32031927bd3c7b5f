/** The posts that the reader bookmarked. */
import type { ReactNode } from "react"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { SavedPosts } from "../timelines/SavedPosts.tsx"
import { useWords } from "../words/Words.ts"

export default function BookmarksPage(): ReactNode {
  const words = useWords()
  return (
    <>
      <PageHeader title={words.bookmarks} />
      <SavedPosts
        kind="bookmarks"
        empty={
          <Empty title={words.bookmarksEmpty}>
            <p>{words.bookmarksEmptyHint}</p>
            <NextStep to="explore" />
          </Empty>
        }
      />
    </>
  )
}
