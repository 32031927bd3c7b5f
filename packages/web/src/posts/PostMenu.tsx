/** The "More" menu of a post. */
import type { ReactNode } from "react"
import { useAuthorItems } from "../accounts/AccountActions.tsx"
import type { Post } from "../api/Api.ts"
import { useGroupItems } from "../groups/manage/PostItems.ts"
import Menu from "../parts/Menu.tsx"
import type { MenuFrame } from "../parts/MenuItem.ts"
import { useQuoteItems } from "../quotes/QuoteItems.tsx"
import { usePostItems } from "./PostItems.ts"

interface PostMenuProps extends MenuFrame {
  readonly post: Post
  /** The entry of the timeline: the post itself, or a repost of it. */
  readonly entry: Post
}

export default function PostMenu({ entry, post, ...frame }: PostMenuProps): ReactNode {
  // Those about the author come late, and stand below, so that nothing moves under the finger.
  const items = [...useQuoteItems(post), ...usePostItems(post, entry), ...useGroupItems(post), ...useAuthorItems(post)]
  return <Menu {...frame} items={items} />
}
