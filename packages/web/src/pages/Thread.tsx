/** One post with everything before it and all replies, as a tree. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useRef } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPost } from "../api/cache.ts"
import { postQuery, threadQuery } from "../api/queries.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { nameOf } from "../posts/addresses.ts"
import { PostView } from "../posts/PostView.tsx"
import { type Reply, treeOf } from "../posts/thread.ts"
import type { PageProps } from "../routes.ts"
import { useWords } from "../words/words.ts"
import { isMissing, Missing } from "./Missing.tsx"

const Replies = ({ replies }: { readonly replies: ReadonlyArray<Reply> }): ReactNode =>
  replies.length > 0 && (
    <ol className="replies">
      {replies.map(({ post, replies: further }) => <li key={post.id}><PostView post={post} /><Replies replies={further} /></li>)}
    </ol>
  )

/** The post that the page is about. If earlier posts push it off the screen, the page opens at it. */
const MainPost = ({ post }: { readonly post: Post }): ReactNode => {
  const frame = useRef<HTMLDivElement>(null)
  const hasOpened = useRef(false)
  useEffect(() => {
    // Effects run again when the reader comes back.
    if (!hasOpened.current && post.inReplyToId) frame.current!.firstElementChild!.scrollIntoView({ block: "nearest" })
    hasOpened.current = true
  }, [post.inReplyToId])
  return <div ref={frame}><PostView post={post} isMain /></div>
}

const Loaded = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const { data, isError, refetch } = useQuery(threadQuery(useApi(), post.id))
  // A reply waits for the posts above it, which would push it down.
  if (data === undefined && !isError && post.inReplyToId) return <Loading />
  const { ancestors = [], descendants = [] } = data ?? {}
  const lacksEarlier = data !== undefined && [...ancestors, post].some(({ inReplyToId }, i) => inReplyToId && inReplyToId !== ancestors[i - 1]?.id)
  return (
    <>
      {lacksEarlier && <p className="thread-gap">{words.earlierMissing}</p>}
      <div className="ancestors">{ancestors.map((one) => <PostView key={one.id} post={one} />)}</div>
      <MainPost post={post} />
      <Replies replies={treeOf(post, descendants)} />
      {data === undefined && (isError ? <Failed onRetry={() => void refetch()} /> : <Loading />)}
      {data?.descendants.length === 0 && <Empty title={words.noReplies} />}
    </>
  )
}

export default function ThreadPage({ params }: PageProps): ReactNode {
  const words = useWords()
  const queries = useQueryClient()
  const id = params["id"]!
  // A post from a loaded list shows at once, also offline.
  const { data = findPost(queries, id), error, refetch } = useQuery(postQuery(useApi(), id))
  if (isMissing(error)) return <Missing />
  return (
    <>
      <PageHeader title={data === undefined ? words.posts : nameOf((data.reblog ?? data).account)} hasBack />
      {data !== undefined ? <Loaded post={data.reblog ?? data} /> : error === null ? <Loading /> : <Failed onRetry={() => void refetch()} />}
    </>
  )
}
