/** The "More" menu of a post. */
import type { ReactNode } from "react"
import { useAuthorItems } from "../accounts/AccountActions.tsx"
import type { Post } from "../api/Api.ts"
import { useMe } from "../auth/Accounts.ts"
import { useGroupItems } from "../groups/manage/PostItems.ts"
import { useOwnRole } from "../moderation/sanctions/useOwnRole.ts"
import Menu from "../parts/Menu.tsx"
import type { MenuFrame } from "../parts/MenuItem.ts"
import { useQuoteItems } from "../quotes/QuoteItems.tsx"
import { useLockItems, useReplyItems } from "../replies/ReplyItems.tsx"
import { usePostItems } from "./PostItems.ts"

interface PostMenuProps extends MenuFrame {
  readonly post: Post
  /** The entry of the timeline: the post itself, or a repost of it. */
  readonly entry: Post
}

export default function PostMenu({ entry, post, ...frame }: PostMenuProps): ReactNode {
  const [me, role, ofGroup] = [useMe(), useOwnRole(), [...useGroupItems(post), ...useLockItems(post)]]
  // The staff finds the tools of the group among its own.
  const isFolded = role !== "none" && post.account.id !== me?.id
  // Those about the author come late, and stand below, so that nothing moves under the finger.
  const items = [
    ...useQuoteItems(post),
    ...useReplyItems(post),
    ...usePostItems(post, entry),
    ...isFolded ? [] : ofGroup,
    ...useAuthorItems(post, ofGroup)
  ]
  return <Menu {...frame} items={items} />
}
