/** The text of a post. Long texts in lists are folded. */
import { type ReactNode, useContext, useState } from "react"
import type { Post } from "../api/Api.ts"
import { withEmoji } from "../community/EmojiHtml.ts"
import { isServer } from "../Platform.ts"
import { withoutQuoteLink } from "../quotes/Quoted.ts"
import { useWords } from "../words/Words.ts"
import { directionOfHtml, withDirections } from "./Direction.ts"
import { MarkContext } from "./Marks.tsx"
import { isBareActivity, textlessLabel } from "./Textless.ts"

const linesMax = 12
const charactersPerLine = 60

/** Estimates the lines of a text from its HTML. */
const linesOf = (html: string): number =>
  html.split(/<br \/>|<br>|<\/(?:p|pre|li)>|\n/).reduce(
    (lines, part) => lines + Math.ceil(part.replaceAll(/<[^<>]*>/g, "").length / charactersPerLine),
    0
  )

/** The server writes every tag itself, so the HTML contains nothing that others wrote as HTML. */
export const PostText = ({ isWhole = false, post }: { readonly post: Post; readonly isWhole?: boolean }): ReactNode => {
  const words = useWords()
  const marks = useContext(MarkContext)
  const [isOpen, setOpen] = useState(isWhole || isServer)
  const html = withoutQuoteLink(post.content)
  const isLong = !isOpen && linesOf(html) > linesMax + 2
  const language = post.language ?? undefined
  if (isBareActivity(post)) return <p className="post-activity">{textlessLabel(post, words)}</p>
  if (html === "") return null
  return (
    <>
      <div
        className={isLong ? "post-text folded" : "post-text"}
        lang={language}
        dir={directionOfHtml(html)}
        dangerouslySetInnerHTML={{ __html: marks.inHtml(withEmoji(withDirections(html), post.emojis)) }}
      />
      {isLong && <button type="button" className="button-quiet" onClick={() => setOpen(true)}>{words.showMore}</button>}
    </>
  )
}
