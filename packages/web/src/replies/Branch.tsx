/** One reply with all that is below it, which may be folded. */
import { type ComponentProps, type ReactNode, useEffect, useRef, useState } from "react"
import type { Post } from "../api/Api.ts"
import { addedReplies } from "../api/Cache.ts"
import { itemsOf } from "../api/Pages.ts"
import { useMe } from "../auth/Accounts.ts"
import { Failed, PartialNote } from "../parts/States.tsx"
import { isServer } from "../Platform.ts"
import { pathOfPost } from "../posts/Addresses.ts"
import { PostView } from "../posts/PostView.tsx"
import { branchOf, type Column, postsOf } from "../posts/Thread.ts"
import { useWords } from "../words/Words.ts"
import { downTo, previewOf, unloadedBelow } from "./Folding.ts"
import { useReplies } from "./useReplies.ts"

/** Posts that answer one another, joined by a line. `above` is the id of the post that the first stands under. */
export const Joined = ({ above, posts }: { readonly posts: ReadonlyArray<Post>; readonly above: string }): ReactNode =>
  posts.map((post, i) => (
    <PostView
      key={post.id}
      post={post}
      isAnswer={post.inReplyToId === (posts[i - 1]?.id ?? above)}
      isJoined={i < posts.length - 1}
    />
  ))

/** A column and what branches off it. A reply to another post than the one above names the post that it answers. */
const Tree = (
  { above, column: { branches, posts } }: { readonly column: Column; readonly above: string }
): ReactNode => (
  <>
    <Joined posts={posts} above={above} />
    {branches.length > 0 && (
      <ol className="branches">
        {branches.map((branch) => (
          <li key={branch.posts[0]!.id}>
            <Tree column={branch} above={posts.at(-1)!.id} />
          </li>
        ))}
      </ol>
    )}
  </>
)

export const More = (props: Pick<ComponentProps<"button">, "children" | "onClick">): ReactNode => (
  <button type="button" className="more-replies" {...props} />
)

export interface ThreadState {
  readonly root: Post
  /** The rest of its author's own thread. */
  readonly own: ReadonlyArray<Post>
  readonly withHidden: boolean
  /** Whether all its pages are loaded. */
  readonly isComplete: boolean
  /** Whether branches that appear now are folded. */
  readonly folds: boolean
}

/** What the reader's press has begun. */
interface Unfolding {
  /** The column that was in view. The other replies come below it. */
  readonly kept: ReadonlySet<string>
  /** How many posts were in view. */
  readonly shownCount: number
  readonly needsRest: boolean
}

interface CompletedProps extends Omit<Unfolding, "needsRest"> {
  readonly posts: Array<Post>
  readonly thread: ThreadState
}

/** A branch whose rest is on later pages of the thread, and is read on its own. */
const Completed = ({ kept, posts, shownCount, thread }: CompletedProps): ReactNode => {
  const words = useWords()
  const [withHidden, setWithHidden] = useState(false)
  const { first, later, pages } = useReplies(posts[0]!.id, thread.withHidden || withHidden, "oldest")
  const all = itemsOf({ pages: [{ items: posts, next: undefined }, ...pages] })
  const column = branchOf(thread.root, all, kept)
  const load = (): void => void (first.isSuccess ? later.fetchNextPage : first.refetch)({ cancelRefetch: false })
  const end = (): ReactNode => {
    if (first.isError || later.isFetchNextPageError) return <Failed onRetry={load} />
    if (first.isPending || first.isPlaceholderData || later.isFetchingNextPage) {
      return <More onClick={load}>{words.loading}</More>
    }
    if (later.hasNextPage) {
      return <More onClick={load}>{words.moreRepliesAtLeast(Math.max(1, unloadedBelow(all)))}</More>
    }
    if (pages.some(({ hasHiddenReplies }) => hasHiddenReplies)) {
      return <More onClick={() => setWithHidden(true)}>{words.replyRules.showHidden}</More>
    }
    // Counters include the replies of blocked and muted people.
    const isFruitless = postsOf(column).length === shownCount && !pages.some(({ isPartial }) => isPartial)
    return isFruitless && <p className="thread-gap">{words.repliesWithheld}</p>
  }
  return (
    <>
      <Tree column={column} above={thread.root.id} />
      <PartialNote of={pages} />
      {end()}
    </>
  )
}

export const Branch = ({ column, thread }: { readonly column: Column; readonly thread: ThreadState }): ReactNode => {
  const { folds, isComplete, root } = thread
  const words = useWords()
  const me = useMe()
  const posts = postsOf(column)
  const [wasFolded] = useState(folds)
  const [unfolding, setUnfolding] = useState<Unfolding>()
  // Later pages bring more of the branch, which must not move what the reader sees.
  const [preview] = useState(() => previewOf(posts, root.account.id))
  const staysInView = ({ account, id, inReplyToAccountId }: Post): boolean =>
    preview.has(id) || account.id === me?.id || (inReplyToAccountId === me?.id && addedReplies.has(id))
  const shown = wasFolded && unfolding === undefined ? downTo(posts, staysInView) : posts
  const inView = branchOf(root, shown, unfolding?.kept)
  const unloaded = isComplete ? 0 : unloadedBelow(posts)
  const more = posts.length - shown.length + unloaded
  const label = (unloaded > 0 ? words.moreRepliesAtLeast : words.moreReplies)(more)

  // The button disappears, and would take the focus with it.
  const frame = useRef<HTMLLIElement>(null)
  const wasPressed = useRef(false)
  useEffect(() => {
    if (wasPressed.current) frame.current!.querySelector("article")!.focus({ preventScroll: true })
    wasPressed.current = false
  })
  const unfold = (): void => {
    wasPressed.current = true
    setUnfolding({ kept: new Set(inView.posts.map(({ id }) => id)), shownCount: shown.length, needsRest: unloaded > 0 })
  }

  if (unfolding?.needsRest === true) {
    return (
      <li ref={frame}>
        <Completed kept={unfolding.kept} shownCount={unfolding.shownCount} posts={posts} thread={thread} />
      </li>
    )
  }
  return (
    <li ref={frame}>
      <Tree column={inView} above={root.id} />
      {more > 0 && (isServer
        ? <a className="more-replies" href={pathOfPost(posts[0]!)}>{label}</a>
        : <More onClick={unfold}>{label}</More>)}
    </li>
  )
}
