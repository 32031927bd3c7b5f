/** The pinned posts of a person or a group. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { pinnedQuery } from "../api/Queries.ts"
import { PostView } from "../posts/PostView.tsx"
import { Timeline } from "../timelines/Timeline.tsx"
import { useWords } from "../words/Words.ts"

interface PinnedProps {
  readonly account: Account
  /** The ids of posts that the page shows elsewhere. */
  readonly except?: ReadonlyArray<string>
  /** Shows a post in another way. */
  readonly render?: (post: Post) => ReactNode
}

/** For the timeline below the pins, which leaves them out. */
export const usePinnedIds = (account: string): ReadonlyArray<string> =>
  useQuery({ ...pinnedQuery(useApi(), account), select: (posts) => posts.map(({ id }) => id) }).data ?? []

export const Pinned = ({ account, except = [], render }: PinnedProps): ReactNode => {
  const words = useWords()
  const { data = [] } = useQuery(pinnedQuery(useApi(), account.id))
  const posts = data.filter(({ id }) => !except.includes(id))
  if (posts.length === 0) return null
  return (
    <section className="pinned">
      <h2 className="section-title">{words.pinned}</h2>
      {posts.map((post) => render?.(post) ?? <PostView key={post.id} post={post} />)}
    </section>
  )
}

/** A person's pins, and below them their other posts. */
export const PinsAndPosts = (
  { account, empty }: { readonly account: Account; readonly empty: ReactNode }
): ReactNode => (
  <>
    <Pinned account={account} />
    <Timeline
      name={{ kind: "account", id: account.id, show: "posts" }}
      except={usePinnedIds(account.id)}
      empty={empty}
    />
  </>
)
