/** The row of buttons below a post. Visitors get links to the log-in page instead. */
import { lazy, type ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { visibilityOf } from "../audience/Visibility.ts"
import { useMe } from "../auth/Accounts.ts"
import { EmojiChooser } from "../emoji/EmojiButton.tsx"
import { groupOf, isInPrivateGroup } from "../groups/Group.ts"
import { Icon, type IconName } from "../parts/Icon.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { say } from "../parts/Messages.tsx"
import { useLike } from "../reactions/useLike.ts"
import { rulesOf } from "../replies/Rules.ts"
import { compactNumber } from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { logInPath, pathOfPost } from "./Addresses.ts"
import { useToggle } from "./usePostActions.ts"

const PostMenu = lazy(() => import("./PostMenu.tsx"))
const RepostMenu = lazy(() => import("./RepostMenu.tsx"))

interface ActionProps {
  readonly icon: IconName
  readonly label: string
  readonly count?: number
  /** Whether the viewer has done it. Undefined for actions that have no state. */
  readonly isOn?: boolean
  readonly kind: string
  readonly href?: string
  /** Why the viewer cannot do it. The button stays in reach of the keyboard, and says this when it is pressed. */
  readonly refusal?: string | undefined
  readonly onPress?: () => void
}

const Count = ({ count }: { readonly count: number }): ReactNode => {
  const { code } = useLocale()
  return count > 0 && <span className="count">{compactNumber(count, code)}</span>
}

const withCount = (label: string, count: number): string => count > 0 ? `${label}, ${count}` : label

const Action = ({ count = 0, href, icon, isOn, kind, label, onPress, refusal }: ActionProps): ReactNode => {
  const content = (
    <>
      <Icon name={icon} />
      <Count count={count} />
    </>
  )
  const name = withCount(label, count)
  const className = `action action-${kind}`
  if (refusal !== undefined) {
    return (
      <button
        type="button"
        className={className}
        aria-label={name}
        aria-disabled
        title={refusal}
        onClick={() => say(refusal)}
      >
        {content}
      </button>
    )
  }
  return href === undefined
    ? (
      <button type="button" className={className} aria-label={name} aria-pressed={isOn} title={label} onClick={onPress}>
        {content}
      </button>
    )
    : <a className={className} href={href} aria-label={name} title={label}>{content}</a>
}

const Repost = ({ onToggle, post }: { readonly post: Post; readonly onToggle: () => void }): ReactNode => {
  const { words } = useLocale()
  const isOn = post.reblogged
  return (
    <>
      <MenuButton
        className={`action action-repost${isOn ? " action-on" : ""}`}
        label={withCount(isOn ? words.undoRepost : words.repost, post.reblogsCount)}
        renderMenu={(frame) => <RepostMenu {...frame} post={post} />}
      >
        <Icon name={isOn ? "repostFill" : "repost"} />
        <Count count={post.reblogsCount} />
      </MenuButton>
      {/* The keyboard shortcut presses this one, and so needs no menu. */}
      <button type="button" className="repost-now" hidden aria-label={words.repost} onClick={onToggle} />
    </>
  )
}

interface PostActionsProps {
  readonly post: Post
  /** The entry of the timeline: the post itself, or a repost of it. */
  readonly entry: Post
  /** The replies of its whole thread, if that is known. */
  readonly threadCount?: number | undefined
}

export const PostActions = ({ entry, post, threadCount }: PostActionsProps): ReactNode => {
  const me = useMe()
  const { words } = useLocale()
  const toggle = useToggle(post)
  const setLike = useLike(post)
  const { bookmarked, favourited, favouritesCount, reblogsCount } = post
  const visibility = visibilityOf(post)
  // A group counts whole threads. The post's own counter has hidden replies, and lacks the replies to replies.
  const repliesCount = groupOf(post) && !post.inReplyToId ? threadCount ?? 0 : post.repliesCount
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
  const { replyRefusal } = rulesOf(post)
  const mayRepost = visibility === "public" || visibility === "unlisted" ||
    (visibility === "private" && post.account.id === me.id && !isInPrivateGroup(post))
  return (
    <div className="post-actions">
      <Action
        kind="reply"
        icon="chat"
        label={words.reply}
        count={repliesCount}
        href={`/write?reply=${post.id}`}
        refusal={replyRefusal && words.replyRules[replyRefusal]}
      />
      {mayRepost
        ? <Repost post={post} onToggle={() => toggle("reblogged")} />
        : <span />}
      <Action
        kind="like"
        icon={favourited ? "heartFill" : "heart"}
        label={favourited ? words.unlike : words.like}
        count={favouritesCount}
        isOn={favourited}
        onPress={() => toggle("favourited")}
      />
      <EmojiChooser
        className="action action-react"
        label={words.threads.react}
        isReaction
        onChoose={(emoji) => setLike({ name: emoji.replaceAll(":", "") })}
      />
      <Action
        kind="bookmark"
        icon={bookmarked ? "bookmarkFill" : "bookmark"}
        label={bookmarked ? words.removeBookmark : words.bookmark}
        isOn={bookmarked}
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
