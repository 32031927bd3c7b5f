/** Lets a search mark its matches in the texts of the posts below it. */
import { createContext, Fragment, type ReactNode, useContext } from "react"
import { EmojiPicture } from "../community/CustomEmoji.tsx"
import { type Emoji, partsOf } from "../community/EmojiHtml.ts"

export interface Marks {
  readonly inHtml: (html: string) => string
  readonly inText: (text: string) => ReactNode
}

export const MarkContext = createContext<Marks>({ inHtml: (html) => html, inText: (text) => text })

/** A plain text of a post, such as its content warning or an option of its poll. */
export const MarkedText = (
  { emojis, text }: { readonly emojis: ReadonlyArray<Emoji>; readonly text: string }
): ReactNode => {
  const { inText } = useContext(MarkContext)
  return partsOf(text, emojis, (emoji) => <EmojiPicture emoji={emoji} />)
    .map((part, at) => <Fragment key={at}>{typeof part === "string" ? inText(part) : part}</Fragment>)
}
