/**
 * Shown while home is empty, or the reader follows nobody. If they choose somebody in an empty home, posts come in below,
 * and the list stays for more choices until the app starts again. If it went earlier, Back would end at another line.
 */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { home, ownAccountQuery } from "../api/Queries.ts"
import { Guard } from "../parts/Late.tsx"
import { useTimeline } from "../timelines/Timeline.tsx"

const FewPeople = lazy(async () => ({ default: (await import("./FirstPeople.tsx")).FewPeople }))

export const SuggestionsAboveHome = (): ReactNode => {
  const { data: own } = useQuery({ ...ownAccountQuery(useApi()), enabled: false })
  const { posts, query } = useTimeline(home, false)
  const isEmpty = query.data !== undefined && posts.length === 0 && !query.hasNextPage
  const [isChoosing, setChoosing] = useState(false)
  const isShown = isEmpty || isChoosing || (posts.length > 0 && own?.followingCount === 0)
  return isShown && (
    <Guard failed={null}>
      <Suspense>
        <FewPeople onChoose={() => setChoosing(isEmpty || isChoosing)} />
      </Suspense>
    </Guard>
  )
}
