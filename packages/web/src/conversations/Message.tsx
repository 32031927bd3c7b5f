/** One message in a chat. */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, useCallback } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { postQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { useFilter } from "../filters/Contexts.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { nameOf, pathOfPost } from "../posts/Addresses.ts"
import { directionOfHtml } from "../posts/Direction.ts"
import { excerpt } from "../posts/PlainText.ts"
import { Content } from "../posts/PostView.tsx"
import { withoutQuoteLink } from "../quotes/Quoted.ts"
import { track } from "../reactions/OnScreen.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { withoutAddress } from "./Chats.ts"

const PostMenu = lazy(() => import("../posts/PostMenu.tsx"))

/** After a pause of this length, the chat shows the time again. */
const pauseMillis = 15 * 60_000

const quoteMax = 80

/** Shows the post that a message answers, if that is not a message itself. */
const Quote = ({ id }: { readonly id: string }): ReactNode => {
  const { data: post } = useQuery(postQuery(useApi(), id))
  const { words } = useLocale()
  const filter = useFilter(post)
  if (post === undefined || post.visibility === "direct") return null
  return (
    <a className="bubble-quote" href={pathOfPost(post)}>
      {words.replyTo(`@${post.account.acct}`)}
      <span dir={directionOfHtml(post.content)}>{filter || post.spoilerText || excerpt(post.content, quoteMax)}</span>
    </a>
  )
}

interface MessageProps {
  readonly post: Post
  /** The message above. */
  readonly before: Post | undefined
  readonly isInGroup: boolean
  readonly isParentShown: boolean
}

export const Message = ({ before, isInGroup, isParentShown, post }: MessageProps): ReactNode => {
  const { code, words } = useLocale()
  const { account, createdAt, editedAt, inReplyToId, mediaAttachments } = post
  const isOwn = useMe()?.id === account.id
  const time = Date.parse(createdAt)
  const isAfterPause = before === undefined || time - Date.parse(before.createdAt) >= pauseMillis
  const startsTurn = isAfterPause || before.account.id !== account.id
  // A message of nothing but names would be empty.
  const content = withoutAddress(withoutQuoteLink(post.content)) || (mediaAttachments.length > 0 ? "" : post.content)
  const trackPost = useCallback((element: HTMLElement) => track(element, post.id), [post.id])
  return (
    <>
      {isAfterPause && (
        <p className="chat-time">
          <time dateTime={createdAt}>{Times.full(time, code)}</time>
        </p>
      )}
      <article
        ref={trackPost}
        className={`chat-message${isOwn ? " chat-own" : ""}${startsTurn ? " chat-turn" : ""}`}
        aria-label={nameOf(account)}
      >
        {isInGroup && !isOwn && startsTurn && (
          <p className="chat-author">
            <Avatar account={account} size={20} />
            <bdi>
              <Name account={account} />
            </bdi>
          </p>
        )}
        <div
          className={mediaAttachments.length > 0 || post.poll ? "bubble bubble-wide" : "bubble"}
          title={Times.full(time, code)}
        >
          {inReplyToId && !isParentShown && <Quote id={inReplyToId} />}
          <Content post={{ ...post, content }} isMain />
          {editedAt && <a className="post-time" href={`${pathOfPost(post)}/edits`}>{words.edited}</a>}
        </div>
        <MenuButton label={words.more} renderMenu={(frame) => <PostMenu {...frame} post={post} entry={post} />}>
          <Icon name="more" />
        </MenuButton>
      </article>
    </>
  )
}
