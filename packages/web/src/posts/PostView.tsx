/** One post, as in all lists and threads. */
import { memo, type ReactNode, useCallback, useContext } from "react"
import type { Post } from "../api/Api.ts"
import { isMessage, visibilityOf } from "../audience/Visibility.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { withoutFirstName } from "../conversations/Chats.ts"
import { useFilter } from "../filters/Contexts.ts"
import { groupOf, isInPrivateGroup } from "../groups/Group.ts"
import { GroupNote } from "../groups/GroupNote.tsx"
import { IfImportant } from "../groups/important/IfImportant.tsx"
import { CardView } from "../links/CardView.tsx"
import { Pictures } from "../media/Pictures.tsx"
import { StaffBadge } from "../moderation/sanctions/StaffBadge.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { FullTime, Time } from "../parts/Time.tsx"
import { PollView } from "../polls/PollView.tsx"
import { QuoteView } from "../quotes/QuoteView.tsx"
import { track } from "../reactions/OnScreen.ts"
import { ReactionChips } from "../reactions/ReactionChips.tsx"
import { rulesOf } from "../replies/Rules.ts"
import { KindContext } from "../timelines/Kind.ts"
import { useWords } from "../words/Words.ts"
import { nameOf, pathOfAccount, pathOfPost } from "./Addresses.ts"
import { directionOf } from "./Direction.ts"
import { MarkedText } from "./Marks.tsx"
import { PostActions } from "./PostActions.tsx"
import { PostText } from "./PostText.tsx"

interface ContentProps {
  readonly post: Post
  readonly isMain: boolean
  /** Whether it stands inside a post that quotes it. */
  readonly isQuoted?: boolean
}

const renderQuoted = (post: Post): ReactNode => (
  <>
    <Byline post={post} />
    <Content post={post} isMain={false} isQuoted />
  </>
)

export const Content = ({ isMain, isQuoted, post }: ContentProps): ReactNode => {
  const words = useWords()
  const filter = useFilter(post)
  const content = (
    <>
      <PostText post={post} isWhole={isMain} />
      <Pictures post={post} />
      <PollView post={post} />
      {post.card && <CardView card={post.card} hidesPicture={post.sensitive} ownUrl={post.uri} />}
      <QuoteView post={post} render={isQuoted ? undefined : renderQuoted} />
    </>
  )
  const { spoilerText } = post
  const covered = spoilerText === ""
    ? content
    : (
      <details className="post-warning">
        <summary dir={directionOf(spoilerText)}>
          <MarkedText text={spoilerText} emojis={post.emojis} />
        </summary>
        {content}
      </details>
    )
  return filter === undefined ? covered : (
    <details className="post-warning">
      <summary dir="auto">{words.filteredBy(filter)}</summary>
      {covered}
    </details>
  )
}

interface PostViewProps {
  readonly post: Post
  /** Whether the page is about this post. It is then larger, with its exact time. */
  readonly isMain?: boolean
  /** Whether the post that it answers stands above it. */
  readonly isAnswer?: boolean
  /** What stands above it in place of the post that it answers. Any other post counts as a gap. */
  readonly above?: "excerpt" | "gap" | undefined
  /** Whether a line leads to the reply below it. */
  readonly isJoined?: boolean
  /** For a first post in a group: the replies of its whole thread. Without it, such a post shows no number. */
  readonly threadCount?: number | undefined
}

export const Byline = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const { account, editedAt, visibility } = post
  const audience = isInPrivateGroup(post) ? words.group.membersOnly : words.visibility[visibilityOf(post)]
  return (
    <header className="post-byline">
      <a className="post-author" href={pathOfAccount(account)}>
        <bdi className="name">
          <Name account={account} />
        </bdi>{" "}
        <span className="handle">@{account.acct}</span>
      </a>
      {(visibility === "private" || visibility === "direct") && (
        <span role="img" aria-label={audience} title={audience}>
          <Icon name={isMessage(post) ? "envelope" : "lock"} />
        </span>
      )}
      {post.audience === "only_me" && <span className="post-time" aria-hidden="true">{audience}</span>}
      <a className="post-time" href={pathOfPost(post)}>
        <Time at={post.createdAt} isBrief />
      </a>
      {editedAt && <a className="post-time" href={`${pathOfPost(post)}/edits`}>{words.edited}</a>}
      <StaffBadge account={account} />
    </header>
  )
}

/** Links a reply to the post that it answers. It has the name of that author only if it mentions them. */
const ReplyNote = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const { account, inReplyToAccountId, inReplyToId, mentions } = post
  const parent = inReplyToAccountId === account.id ? account : mentions.find(({ id }) => id === inReplyToAccountId)
  if (!inReplyToId) return null
  // The id finds the post under any name.
  const path = pathOfPost({ account: parent ?? account, id: inReplyToId })
  return (
    <p className="post-reason post-reply">
      <Icon name="chat" />
      <a href={path}>{parent === undefined ? words.replyToPost : words.replyTo(`@${parent.acct}`)}</a>
    </p>
  )
}

/** The parent or `ReplyNote` names whom a reply answers. A message keeps all names, since they are its recipients. */
const withoutParentName = (post: Post): Post => {
  const parent = post.mentions.find(({ id }) => id === post.inReplyToAccountId)
  return parent && post.visibility !== "direct"
    ? { ...post, content: withoutFirstName(post.content, parent.acct) }
    : post
}

/** Marks a hidden reply, and a locked thread at its first post and at the opened one. */
const RulesNote = ({ isMain, post }: { readonly post: Post; readonly isMain: boolean }): ReactNode => {
  const words = useWords().replyRules
  const { replyHidden = false, threadLocked = false } = rulesOf(post)
  return (replyHidden || (threadLocked && (isMain || !post.inReplyToId))) && (
    <p className="post-reason">
      <Icon name={replyHidden ? "minus" : "lock"} />
      {replyHidden ? words.isHidden : words.isLocked}
    </p>
  )
}

/** An opened post has its reactions in one row, with links to who liked, reposted and quoted it. */
const ReactionLinks = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const { favouritesCount, quotesCount, reblogsCount } = post
  return (
    <div className="post-reactions">
      <ReactionChips post={post} />
      {favouritesCount > 0 && <a href={`${pathOfPost(post)}/likes`}>{words.likedBy(favouritesCount)}</a>}
      {reblogsCount > 0 && <a href={`${pathOfPost(post)}/reposts`}>{words.repostedBy(reblogsCount)}</a>}
      {quotesCount > 0 && <a href={`${pathOfPost(post)}/quotes`}>{words.quote.count(quotesCount)}</a>}
    </div>
  )
}

/** Shows a post. For a repost, it shows the original post and who reposted it. */
export const PostView = memo((
  { above, isAnswer = false, isJoined = false, isMain = false, post: entry, threadCount }: PostViewProps
): ReactNode => {
  const words = useWords()
  const post = entry.reblog ?? entry
  const { account } = post
  const group = groupOf(post)
  const kind = useContext(KindContext)
  const trackPost = useCallback((element: HTMLElement) => track(element, post.id), [post.id])
  return (
    <article
      ref={trackPost}
      className={`post${isMain ? " post-main" : ""}${isJoined ? " post-joined" : ""}`}
      tabIndex={-1}
      data-href={isMain ? undefined : pathOfPost(post)}
      aria-label={`${nameOf(account)}, @${account.acct}`}
    >
      {entry.reblog && (
        <p className="post-reason">
          <Icon name="repost" />
          <a href={pathOfAccount(entry.account)}>{words.reposted(nameOf(entry.account))}</a>
        </p>
      )}
      {group && kind !== "group" && (!isAnswer || isMain) && <GroupNote group={group} />}
      {!isAnswer && above !== "excerpt" && <ReplyNote post={post} />}
      <RulesNote post={post} isMain={isMain} />
      <a className="post-avatar" href={pathOfAccount(account)} tabIndex={-1} aria-hidden="true">
        <Avatar account={account} />
      </a>
      <div className="post-body">
        <Byline post={post} />
        <Content post={isMain || above === "gap" ? post : withoutParentName(post)} isMain={isMain} />
        {isMain && (
          <p className="post-date">
            <FullTime at={post.createdAt} />
          </p>
        )}
        {!isMain && <ReactionChips post={post} />}
        <PostActions post={post} entry={entry} threadCount={threadCount} />
        {isMain && <ReactionLinks post={post} />}
      </div>
      {group && (isMain || kind === "home") && <IfImportant group={group.id} post={post.id} />}
    </article>
  )
})
