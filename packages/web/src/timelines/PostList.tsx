/** A long list of posts. */
import { type ReactNode, useEffect, useEffectEvent } from "react"
import type { Post } from "../api/Api.ts"
import { isNewer } from "../api/Ids.ts"
import { LongList } from "../parts/LongList.tsx"
import { PostView } from "../posts/PostView.tsx"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import type { Row } from "./Rows.ts"

interface PostListProps {
  readonly rows: ReadonlyArray<Row>
  /**
   * Called with the place of the topmost post on the screen, when scrolling rests or the list begins with another post.
   */
  readonly onTopPost: ((id: string) => void) | undefined
  /** A line above this post says that the unread posts end here. */
  readonly newestRead: string | undefined
  readonly onUnfold: (ids: ReadonlyArray<string>) => void
  /** Shows a post in another way. */
  readonly render: ((post: Post) => ReactNode) | undefined
}

const usualPostPixels = 180

const keyOf = ({ post }: Row): string => post.id

const CaughtUp = ({ post }: { readonly post: Post }): ReactNode => {
  const { code, words } = useLocale()
  return (
    <p className="caught-up">
      <strong>{words.allCaughtUp}</strong>
      <span>{words.readUntil(Times.full(Date.parse(post.createdAt), code))}</span>
    </p>
  )
}

const isBelowParent = (rows: PostListProps["rows"], index: number): boolean => {
  const [above, post] = [rows[index - 1]?.post, rows[index]!.post]
  return (above?.reblog ?? above)?.id === (post.reblog ?? post).inReplyToId
}

export const PostList = ({ newestRead, onTopPost, onUnfold, render, rows }: PostListProps): ReactNode => {
  const words = useWords()
  const noteFirst = useEffectEvent((id: string) => {
    if (window.scrollY === 0) onTopPost?.(id)
  })
  const first = rows[0]!.place
  useEffect(() => noteFirst(first), [first])
  const firstRead = newestRead === undefined ? -1 : rows.findIndex(({ place }) => !isNewer(place, newestRead))
  return (
    <LongList
      items={rows}
      keyOf={keyOf}
      usualPixels={usualPostPixels}
      onRest={(index) => onTopPost?.(rows[index]!.place)}
    >
      {({ folded, isAnswer, place, post }, index) => (
        <div key={post.id}>
          {index === firstRead && index > 0 && (
            <CaughtUp post={rows.find((row) => row.post.id === place)?.post ?? post} />
          )}
          {render?.(post) ?? (
            <PostView
              post={post}
              isAnswer={isAnswer}
              above={isAnswer && !isBelowParent(rows, index) ? "gap" : undefined}
              isJoined={folded !== undefined || rows[index + 1]?.isAnswer === true}
            />
          )}
          {folded && (
            <button
              type="button"
              className="more-replies"
              onClick={({ currentTarget }) => {
                // The button disappears, and would take the focus with it.
                currentTarget.parentElement?.querySelector("article")?.focus({ preventScroll: true })
                onUnfold(folded)
              }}
            >
              {words.moreReplies(folded.length)}
            </button>
          )}
        </div>
      )}
    </LongList>
  )
}
