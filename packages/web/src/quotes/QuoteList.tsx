/** The posts that quote a post. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { type Cursor, readPage } from "../api/Pages.ts"
import { useMe } from "../auth/Accounts.ts"
import { PagedList } from "../parts/LongList.tsx"
import { Empty } from "../parts/States.tsx"
import { pathOfPost } from "../posts/Addresses.ts"
import { PostView } from "../posts/PostView.tsx"
import { useTexts } from "../words/Areas.ts"
import { quotes } from "../words/en/quotes.ts"
import { useWords } from "../words/Words.ts"

export const QuoteList = ({ post: { account, id, quotesCount } }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const texts = useTexts("quotes", quotes)
  const isOwn = useMe()?.id === account.id
  const api = useApi()
  const query = useInfiniteQuery({
    queryKey: ["posts", "quotes", id],
    queryFn: ({ pageParam }) => readPage(api.v1.statuses.$select(id).quotes.list.$raw, pageParam),
    initialPageParam: undefined as Cursor | undefined,
    getNextPageParam: (page) => page.next,
    staleTime: 0
  })
  return (
    <>
      {isOwn && <p className="state quiet">{texts.ownHint}</p>}
      <PagedList
        query={query}
        empty={
          <Empty title={quotesCount > 0 ? texts.hidden : texts.none}>
            <a className="button" href={pathOfPost({ account, id })}>{words.openPostPage}</a>
          </Empty>
        }
      >
        {(quote) => <PostView key={quote.id} post={quote} />}
      </PagedList>
    </>
  )
}
