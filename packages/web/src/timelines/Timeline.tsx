/** A timeline that loads older posts as one scrolls, and keeps new ones waiting until the reader wants them. */
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ReactNode, useContext, useMemo } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { timelineQuery, type TimelineName } from "../api/queries.ts"
import { VisitContext } from "../navigation/visit.ts"
import { ListEnd } from "../parts/LongList.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import { KindContext } from "./kind.ts"
import { NewPosts } from "./NewPosts.tsx"
import { PostList } from "./PostList.tsx"

/** Reads a timeline for this visit of the page. There is only one home timeline. */
export const useTimeline = (wanted: TimelineName, enabled = true) => {
  const visit = useContext(VisitContext)
  const name = wanted.kind === "home" ? wanted : { ...wanted, visit }
  const query = useInfiniteQuery({ ...timelineQuery(useApi(), name), enabled })
  const { data } = query
  // Trends are paged by rank, so two pages can have the same post.
  const posts = useMemo(() => [...new Map(data?.pages.flatMap(({ items }) => items).map((post) => [post.id, post])).values()], [data])
  return { name, query, posts }
}

interface TimelineProps {
  readonly name: TimelineName
  /** Shown instead of an empty timeline. */
  readonly empty: ReactNode
  /** Shows only the posts that pass. Pages load until the screen is full. */
  readonly filter?: (post: Post) => boolean
  /** Whether it is only a part of its page. It then offers no new posts. */
  readonly isSection?: boolean
  readonly onTopPost?: (id: string) => void
  /** The newest post that the reader saw at an earlier visit. */
  readonly newestRead?: string | undefined
}

export const Timeline = ({ empty, filter, isSection = false, name: wanted, newestRead, onTopPost }: TimelineProps): ReactNode => {
  const { name, posts, query } = useTimeline(wanted)
  if (query.data === undefined) return query.isError ? <Failed onRetry={() => void query.refetch()} /> : <Loading />
  const shown = filter === undefined ? posts : posts.filter(filter)
  return (
    <KindContext value={name.kind}>
      {!isSection && <NewPosts name={name} newestRead={newestRead} />}
      {shown.length > 0 && <PostList posts={shown} onTopPost={onTopPost} newestRead={newestRead} />}
      {shown.length > 0 || query.hasNextPage ? <ListEnd query={query} /> : empty}
    </KindContext>
  )
}
