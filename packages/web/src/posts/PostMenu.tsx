/** The "More" menu of a post. */
import shareIcon from "@phosphor-icons/core/assets/regular/export.svg?raw"
import type { ReactNode } from "react"
import { useAuthorItems } from "../accounts/AccountActions.tsx"
import type { Post } from "../api/Api.ts"
import { useNarrowItems } from "../audience/NarrowItems.tsx"
import { useMe } from "../auth/Accounts.ts"
import { useGroupItems } from "../groups/manage/PostItems.ts"
import { useOwnRole } from "../moderation/sanctions/useOwnRole.ts"
import Menu, { useIsSheet } from "../parts/Menu.tsx"
import type { MenuFrame, MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { useQuoteItems } from "../quotes/QuoteItems.tsx"
import { useLockItems, useReplyItems } from "../replies/ReplyItems.tsx"
import { useWords } from "../words/Words.ts"
import { usePostItems } from "./PostItems.ts"

interface PostMenuProps extends MenuFrame {
  readonly post: Post
  /** The entry of the timeline: the post itself, or a repost of it. */
  readonly entry: Post
}

const useShareItems = ({ uri, url, visibility }: Post): ReadonlyArray<MenuItem> => {
  const words = useWords()
  if (!("share" in navigator) || visibility === "direct") return []
  const run = (): void => {
    navigator.share({ url: url ?? uri }).catch((error: unknown) => {
      const isCancelled = error instanceof DOMException && error.name === "AbortError"
      if (!isCancelled) say(words.notDone)
    })
  }
  return [{ id: "share", drawing: shareIcon, label: words.write.share, run }]
}

/** A sheet may have to scroll, so it begins with what people look for most. */
const forSheet = (items: ReadonlyArray<MenuItem>): ReadonlyArray<MenuItem> => {
  const first = ["share", "edit", "delete"].flatMap((id) => items.filter((item) => item.id === id))
  const rest = items.filter((item) => !first.includes(item))
  return [...first, ...rest.map((item, i) => i === 0 && first.length > 1 ? { ...item, startsGroup: true } : item)]
}

export default function PostMenu({ entry, post, ...frame }: PostMenuProps): ReactNode {
  const [me, role, ofGroup] = [useMe(), useOwnRole(), [...useGroupItems(post), ...useLockItems(post)]]
  // The staff finds the tools of the group among its own.
  const isFolded = role !== "none" && post.account.id !== me?.id
  // Those about the author come late, and stand below, so that nothing moves under the finger.
  const items = [
    ...useShareItems(post),
    ...useNarrowItems(post),
    ...useQuoteItems(post),
    ...useReplyItems(post),
    ...usePostItems(post, entry),
    ...isFolded ? [] : ofGroup,
    ...useAuthorItems(post, ofGroup)
  ]
  const isSheet = useIsSheet()
  return <Menu {...frame} items={isSheet ? forSheet(items) : items} mayGrow={me !== undefined} />
}
