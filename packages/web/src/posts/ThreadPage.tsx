/** One post with everything before it and all replies, the author's own thread first. */
import { ancestorsMax } from "@rookery/domain/internal/posts/Replies"
import { keepPreviousData, useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPost } from "../api/Cache.ts"
import { isMissing } from "../api/Errors.ts"
import { itemsOf } from "../api/Pages.ts"
import { laterRepliesQuery, postQuery, threadQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { groupOf } from "../groups/Group.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Broken, Guard } from "../parts/Late.tsx"
import { ListEnd } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading, PartialNote } from "../parts/States.tsx"
import { isServer } from "../Platform.ts"
import { rulesOf } from "../replies/Rules.ts"
import { useWords } from "../words/Words.ts"
import { nameOf } from "./Addresses.ts"
import { PostView } from "./PostView.tsx"
import { type Column, columnsOf } from "./Thread.ts"

const WriteBox = lazy(() => import("../write/WriteBox.tsx"))

/** Posts that answer one another, joined by a line. `above` is the id of the post that the first stands under. */
const Joined = ({ above, posts }: { readonly posts: ReadonlyArray<Post>; readonly above: string }): ReactNode =>
  posts.map((post, i) => (
    <PostView
      key={post.id}
      post={post}
      isAnswer={post.inReplyToId === (posts[i - 1]?.id ?? above)}
      isJoined={i < posts.length - 1}
    />
  ))

/** The replies that branch off a column. Those to another post than `above` name the post that they answer. */
const Branches = ({ above, column }: { readonly column: Column; readonly above: string }): ReactNode =>
  column.branches.length > 0 && (
    <ol className="branches">
      {column.branches.map((branch) => (
        <li key={branch.posts[0]!.id}>
          <Joined posts={branch.posts} above={above} />
          <Branches column={branch} above={branch.posts.at(-1)!.id} />
        </li>
      ))}
    </ol>
  )

interface MainPostProps {
  readonly post: Post
  readonly isJoined: boolean
  readonly threadCount: number | undefined
}

/** The post that the page is about. If earlier posts push it off the screen, the page opens at it. */
const MainPost = ({ isJoined, post, threadCount }: MainPostProps): ReactNode => {
  const me = useMe()
  const frame = useRef<HTMLDivElement>(null)
  const hasOpened = useRef(false)
  useEffect(() => {
    // Effects run again when the reader comes back.
    if (!hasOpened.current && post.inReplyToId) frame.current!.firstElementChild!.scrollIntoView({ block: "nearest" })
    hasOpened.current = true
  }, [post.inReplyToId])
  return (
    <div ref={frame}>
      <PostView post={post} isMain isAnswer isJoined={isJoined} threadCount={threadCount} />
      {me !== undefined && (
        <div className="reply-box">
          <Guard failed={<Broken />}>
            <Suspense>
              <WriteBox me={me} post={post} />
            </Suspense>
          </Guard>
        </div>
      )}
    </div>
  )
}

const Loaded = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const [withHidden, setWithHidden] = useState(false)
  const { data, isError, refetch } = useQuery({
    ...threadQuery(api, post.id, withHidden),
    placeholderData: keepPreviousData
  })
  const later = useInfiniteQuery(laterRepliesQuery(api, post.id, data?.next))
  // A reply waits for the posts above it, which would push it down.
  if (data === undefined && !isError && post.inReplyToId) return <Loading />
  const { ancestors = [], descendants = [] } = data ?? {}
  const pages = [{ ...data, items: descendants, next: undefined }, ...later.data.pages]
  const replies = itemsOf({ pages })
  // A page without scripts cannot load more.
  const lacksReplies = later.hasNextPage ? isServer : pages.some(({ truncated }) => truncated)
  const hasHidden = pages.some(({ hasHiddenReplies }) => hasHiddenReplies)
  const lacksEarlier = data !== undefined &&
    [...ancestors, post].some(({ inReplyToId }, i) => inReplyToId && inReplyToId !== ancestors[i - 1]?.id)
  const earlierNote = ancestors.length >= ancestorsMax ? words.beginsEarlier : words.earlierMissing
  const column = columnsOf(post, replies)
  return (
    <>
      <PartialNote of={pages} />
      {lacksEarlier && <p className="thread-gap">{earlierNote}</p>}
      <div className="ancestors">{ancestors.map((one) => <PostView key={one.id} post={one} isAnswer isJoined />)}</div>
      <MainPost
        post={post}
        isJoined={column.posts.length > 1}
        threadCount={later.hasNextPage || lacksReplies ? undefined : replies.filter(groupOf).length}
      />
      <div className="replies">
        <Joined posts={column.posts.slice(1)} above={post.id} />
        <Branches column={column} above={post.id} />
      </div>
      {data === undefined && (isError ? <Failed onRetry={() => void refetch()} /> : <Loading />)}
      {later.hasNextPage && <ListEnd query={later} />}
      {lacksReplies && <p className="thread-gap">{words.repliesMissing}</p>}
      {hasHidden && !isServer && (
        <p className="thread-gap">
          <button type="button" className="button" onClick={() => setWithHidden(true)}>
            {words.replyRules.showHidden}
          </button>
        </p>
      )}
      {data !== undefined && replies.length === 0 && !hasHidden && !data.isPartial && !later.hasNextPage &&
        !lacksReplies && rulesOf(post).replyRefusal === undefined && <Empty title={words.noReplies} />}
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
      {data !== undefined
        ? <Loaded post={data.reblog ?? data} />
        : error === null
        ? <Loading />
        : <Failed onRetry={() => void refetch()} />}
    </>
  )
}
