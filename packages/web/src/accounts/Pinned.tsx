/** The pinned posts of a person or a group. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { pinnedQuery } from "../api/Queries.ts"
import { PostView } from "../posts/PostView.tsx"
import { useWords } from "../words/Words.ts"

export const Pinned = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const { data = [] } = useQuery(pinnedQuery(useApi(), account.id))
  if (data.length === 0) return null
  return (
    <section className="pinned">
      <h2 className="section-title">{words.pinned}</h2>
      {data.map((post) => <PostView key={post.id} post={post} />)}
    </section>
  )
}
