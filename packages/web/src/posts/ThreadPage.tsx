/** One post with everything before it and all replies, the author's own thread first. */
import { ancestorsMax } from "@rookery/domain/posts/Replies"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { addedReplies, findPost } from "../api/Cache.ts"
import { isMissing } from "../api/Errors.ts"
import { postQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { groupOf } from "../groups/Group.ts"
import { setAddress } from "../navigation/History.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Broken, Guard } from "../parts/Late.tsx"
import { ListEnd } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading, PartialNote } from "../parts/States.tsx"
import { isServer } from "../Platform.ts"
import { Joined, type ThreadState } from "../replies/Branch.tsx"
import { Branches } from "../replies/Branches.tsx"
import { isLong, type Order, orderOf, orders } from "../replies/Order.ts"
import { rulesOf } from "../replies/Rules.ts"
import { useReplies } from "../replies/useReplies.ts"
import { useWords } from "../words/Words.ts"
import { nameOf, pathOfPost } from "./Addresses.ts"
import { PostView } from "./PostView.tsx"
import { type Column, columnsOf } from "./Thread.ts"

const WriteBox = lazy(() => import("../write/WriteBox.tsx"))

/** Replies at any depth from which branches are folded. */
const foldsFrom = 20

interface OrderSwitchProps {
  readonly post: Post
  readonly order: Order
  readonly onChange: (order: Order) => void
}

/** Links, so that it works without scripts. With them, the page keeps its place. */
const OrderSwitch = ({ onChange, order, post }: OrderSwitchProps): ReactNode => {
  const { replyOrder } = useWords()
  return (
    <nav className="tabs" aria-label={replyOrder.title}>
      {orders.map((one) => (
        <a
          key={one}
          href={pathOfPost(post) + (one === "top" ? "" : `?order=${one}`)}
          aria-current={one === order || undefined}
          onClick={(event) => {
            event.preventDefault()
            setAddress(event.currentTarget.href)
            onChange(one)
          }}
        >
          {replyOrder[one]}
        </a>
      ))}
    </nav>
  )
}

/** Returns the author's own thread, the branches that the reader has begun on this page, and the others. */
const useArranged = (post: Post, replies: ReadonlyArray<Post>, keepsOrder: boolean) => {
  const me = useMe()
  const [addedBefore] = useState(() => new Set(addedReplies))
  const isNew = ({ account, id, inReplyToId }: Post): boolean =>
    account.id === me?.id && inReplyToId === post.id && addedReplies.has(id) && !addedBefore.has(id)
  const { branches, posts } = columnsOf(post, replies)
  const places = new Map(replies.map((reply, i) => [reply, i]))
  const placeOf = (column: Column): number => places.get(column.posts[0]!)!
  const { others = [], written = [] } = Object.groupBy(
    keepsOrder ? branches.toSorted((a, b) => placeOf(a) - placeOf(b)) : branches,
    (column) => isNew(column.posts[0]!) ? "written" : "others"
  )
  return {
    own: posts.slice(1),
    written: written.toSorted((a, b) => b.posts[0]!.createdAt.localeCompare(a.posts[0]!.createdAt)),
    others
  }
}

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

const Loaded = ({ post, query }: Pick<PageProps, "query"> & { readonly post: Post }): ReactNode => {
  const words = useWords()
  const [withHidden, setWithHidden] = useState(false)
  // A thread that becomes long while it is open keeps its order.
  const [order, setOrder] = useState(orderOf(post, query))
  const hasSwitch = isLong(post) || order === "top"
  const { first: { data, isError, refetch }, later, pages, replies } = useReplies(post.id, withHidden, order)
  const { others, own, written } = useArranged(post, replies, hasSwitch)
  // A reply waits for the posts above it, which would push it down.
  if (data === undefined && !isError && post.inReplyToId) return <Loading />
  const { ancestors = [] } = data ?? {}
  // A page without scripts cannot load more.
  const lacksReplies = later.hasNextPage ? isServer : pages.some(({ truncated }) => truncated)
  const hasHidden = pages.some(({ hasHiddenReplies }) => hasHiddenReplies)
  const gaps = [...ancestors, post].map(({ inReplyToId }, i) =>
    inReplyToId && inReplyToId !== ancestors[i - 1]?.id ? "gap" : undefined
  )
  const lacksEarlier = data !== undefined && gaps.includes("gap")
  const earlierNote = ancestors.length >= ancestorsMax ? words.beginsEarlier : words.earlierMissing
  const thread: ThreadState = {
    root: post,
    own,
    withHidden,
    isComplete: !later.hasNextPage,
    // An only branch pushes nothing down.
    folds: replies.length >= foldsFrom && (others.length > 1 || post.repliesCount > 1)
  }
  return (
    <>
      <PartialNote of={pages} />
      {lacksEarlier && <p className="thread-gap">{earlierNote}</p>}
      <div className="ancestors">
        {ancestors.map((one, i) => <PostView key={one.id} post={one} above={gaps[i]} isAnswer isJoined />)}
      </div>
      <MainPost
        post={post}
        isJoined={own.length > 0 && written.length === 0}
        threadCount={later.hasNextPage || lacksReplies ? undefined : replies.filter(groupOf).length}
      />
      <div className="replies">
        <Branches columns={written} thread={{ ...thread, folds: false }} />
        <Joined posts={own} above={post.id} />
        {hasSwitch && <OrderSwitch post={post} order={order} onChange={setOrder} />}
        <Branches columns={others} thread={thread} />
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

export default function ThreadPage({ params, query }: PageProps): ReactNode {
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
        ? <Loaded post={data.reblog ?? data} query={query} />
        : error === null
        ? <Loading />
        : <Failed onRetry={() => void refetch()} />}
    </>
  )
}
