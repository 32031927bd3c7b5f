/** A long list of posts. What the reader sees stays in place when posts above it come or go. */
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from "react"
import type { WindowVirtualizerHandle } from "virtua"
import type { Post } from "../api/Api.ts"
import { isNewer } from "../api/ids.ts"
import { LongList } from "../parts/LongList.tsx"
import { PostView } from "../posts/PostView.tsx"
import * as Times from "../words/times.ts"
import { useLocale } from "../words/words.ts"

interface PostListProps {
  readonly posts: ReadonlyArray<Post>
  /** Called with the id of the topmost post on the screen, when scrolling rests or the list begins with another post. */
  readonly onTopPost: ((id: string) => void) | undefined
  /** A line above this post says that the unread posts end here. */
  readonly newestRead: string | undefined
}

/** The page's title covers 56 pixels. A post that shows only its buttons below that has been read. */
const coveredPixels = 100

const CaughtUp = ({ post }: { readonly post: Post }): ReactNode => {
  const { code, words } = useLocale()
  return <p className="caught-up"><strong>{words.allCaughtUp}</strong><span>{words.readUntil(Times.full(Date.parse(post.createdAt), code))}</span></p>
}

/** Whether the last change of the list was above the post with the index `top`. */
const useChangedAbove = (posts: ReadonlyArray<Post>, top: number): boolean => {
  const [last, setLast] = useState({ posts, isAbove: false })
  if (last.posts !== posts) {
    const index = posts.findIndex(({ id }) => id === last.posts[top]?.id)
    setLast({ posts, isAbove: window.scrollY > 0 && index !== -1 && index !== top })
  }
  return last.isAbove
}

export const PostList = ({ newestRead, onTopPost, posts }: PostListProps): ReactNode => {
  const list = useRef<WindowVirtualizerHandle>(null)
  const [top, setTop] = useState(0)
  const findTop = (): number => window.scrollY === 0 ? 0 : list.current?.findItemIndex(window.scrollY + coveredPixels) ?? 0
  const noteTop = (): void => {
    const post = list.current && posts[findTop()]
    if (post) onTopPost?.(post.id)
  }
  const noteFirst = useEffectEvent((id: string) => {
    if (window.scrollY === 0) onTopPost?.(id)
  })
  const first = posts[0]!.id
  useEffect(() => noteFirst(first), [first])
  const firstRead = newestRead === undefined ? -1 : posts.findIndex(({ id }) => !isNewer(id, newestRead))
  return (
    <LongList ref={list} items={posts} shift={useChangedAbove(posts, top)} onScroll={() => setTop(findTop())} onScrollEnd={noteTop}>
      {(post, index) => <div key={post.id}>{index === firstRead && index > 0 && <CaughtUp post={post} />}<PostView post={post} /></div>}
    </LongList>
  )
}
