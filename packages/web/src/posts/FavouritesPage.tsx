/** The posts that the reader liked. */
import type { ReactNode } from "react"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { SavedPosts } from "../timelines/SavedPosts.tsx"
import { useWords } from "../words/Words.ts"

export default function FavouritesPage(): ReactNode {
  const words = useWords()
  return (
    <>
      <PageHeader title={words.favourites} />
      <SavedPosts
        kind="favourites"
        empty={
          <Empty title={words.favouritesEmpty}>
            <a className="button" href="/explore">{words.explore}</a>
          </Empty>
        }
      />
    </>
  )
}
