/** The hashtags that the viewer follows. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { followedTagsQuery } from "../api/ListQueries.ts"
import { listsOf } from "../lists/Texts.ts"
import { PagedList } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import { FollowTagButton } from "./FollowTagButton.tsx"

export default function FollowedTagsPage(): ReactNode {
  const lists = listsOf(useWords())
  const query = useInfiniteQuery(followedTagsQuery(useApi()))
  return (
    <>
      <PageHeader title={lists.tags} hasBack />
      <PagedList
        query={query}
        empty={
          <Empty title={lists.tagsEmpty}>
            <p>{lists.tagsEmptyHint}</p>
            <a className="button" href="/public">{lists.explore}</a>
          </Empty>
        }
      >
        {({ name }) => (
          <div key={name} className="line">
            <a href={`/tags/${encodeURIComponent(name)}`}>
              <bdi>#{name}</bdi>
            </a>
            <FollowTagButton tag={name} />
          </div>
        )}
      </PagedList>
    </>
  )
}
