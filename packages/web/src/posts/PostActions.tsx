/** The row of buttons below a post. Visitors get links to the log-in page instead. */
import { lazy, type ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useMe } from "../auth/Accounts.ts"
import { Icon, type IconName } from "../parts/Icon.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { compactNumber } from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { logInPath, pathOfPost } from "./Addresses.ts"
import { useToggle } from "./usePostActions.ts"

const PostMenu = lazy(() => import("./PostMenu.tsx"))

interface ActionProps {
  readonly icon: IconName
  readonly label: string
  readonly count?: number
  /** Whether the viewer has done it. Undefined for actions that have no state. */
  readonly isOn?: boolean
  readonly kind: string
  readonly href?: string
  readonly onPress?: () => void
}

const Action = ({ count = 0, href, icon, isOn, kind, label, onPress }: ActionProps): ReactNode => {
  const { code } = useLocale()
  const content = (
    <>
      <Icon name={icon} />
      {count > 0 && <span className="count">{compactNumber(count, code)}</span>}
    </>
  )
  const name = count > 0 ? `${label}, ${count}` : label
  const className = `action action-${kind}`
  return href === undefined
    ? (
      <button type="button" className={className} aria-label={name} aria-pressed={isOn} title={label} onClick={onPress}>
        {content}
      </button>
    )
    : <a className={className} href={href} aria-label={name} title={label}>{content}</a>
}

interface PostActionsProps {
  readonly post: Post
  /** The entry of the timeline: the post itself, or a repost of it. */
  readonly entry: Post
}

export const PostActions = ({ entry, post }: PostActionsProps): ReactNode => {
  const me = useMe()
  const { words } = useLocale()
  const toggle = useToggle(post)
  const { bookmarked, favourited, favouritesCount, reblogged, reblogsCount, repliesCount, visibility } = post
  const path = pathOfPost(post)
  if (me === undefined) {
    const href = logInPath(path)
    return (
      <div className="post-actions">
        <Action kind="reply" icon="chat" label={words.reply} count={repliesCount} href={href} />
        <Action kind="repost" icon="repost" label={words.repost} count={reblogsCount} href={href} />
        <Action kind="like" icon="heart" label={words.like} count={favouritesCount} href={href} />
      </div>
    )
  }
  const mayRepost = visibility === "public" || visibility === "unlisted" ||
    (visibility === "private" && post.account.id === me.id)
  return (
    <div className="post-actions">
      <Action kind="reply" icon="chat" label={words.reply} count={repliesCount} href={`/write?reply=${post.id}`} />
      {mayRepost
        ? (
          <Action
            kind="repost"
            icon={reblogged === true ? "repostFill" : "repost"}
            label={reblogged === true ? words.undoRepost : words.repost}
            count={reblogsCount}
            isOn={reblogged === true}
            onPress={() => toggle("reblogged")}
          />
        )
        : <span className="action">{visibility !== "direct" && <Icon name="lock" />}</span>}
      <Action
        kind="like"
        icon={favourited === true ? "heartFill" : "heart"}
        label={favourited === true ? words.unlike : words.like}
        count={favouritesCount}
        isOn={favourited === true}
        onPress={() => toggle("favourited")}
      />
      <Action
        kind="bookmark"
        icon={bookmarked === true ? "bookmarkFill" : "bookmark"}
        label={bookmarked === true ? words.removeBookmark : words.bookmark}
        isOn={bookmarked === true}
        onPress={() => toggle("bookmarked")}
      />
      <MenuButton
        className="action action-more"
        label={words.more}
        renderMenu={(frame) => <PostMenu {...frame} post={post} entry={entry} />}
      >
        <Icon name="more" />
      </MenuButton>
    </div>
  )
}
