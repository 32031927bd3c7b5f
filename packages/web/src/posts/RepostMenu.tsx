/** The menu of the repost button. */
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import Menu from "../parts/Menu.tsx"
import type { MenuFrame, MenuItem } from "../parts/MenuItem.ts"
import { quoteItem } from "../quotes/QuoteItems.tsx"
import { useTexts } from "../words/Areas.ts"
import { quotes } from "../words/en/quotes.ts"
import { useWords } from "../words/Words.ts"
import { useToggle } from "./usePostActions.ts"

export default function RepostMenu({ post, ...frame }: MenuFrame & { readonly post: Post }): ReactNode {
  const words = useWords()
  const texts = useTexts("quotes", quotes)
  const toggle = useToggle(post)
  const label = post.reblogged ? words.undoRepost : words.repost
  const items: ReadonlyArray<MenuItem> = [
    { id: "repost", icon: "repost", label, run: () => toggle("reblogged") },
    quoteItem(post, texts.quote) ?? { id: "quote", icon: "quotes", label: texts.notAllowed, isDisabled: true }
  ]
  return <Menu {...frame} items={items} />
}
