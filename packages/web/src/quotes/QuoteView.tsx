/** The quoted post below the text of a post, or why it is not there. */
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useFilter } from "../filters/Contexts.ts"
import { pathOfPost } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { quotedIdIn, quotedIn } from "./Quoted.ts"

interface QuoteViewProps {
  readonly post: Post
  /** Renders the quoted post. Without it there is only a link, so that quotes never nest. */
  readonly render: ((quoted: Post) => ReactNode) | undefined
}

export const QuoteView = ({ post, render }: QuoteViewProps): ReactNode => {
  const { filteredBy, quote: words } = useWords()
  const hiding = useFilter(quotedIn(post), ["hide"])
  if (!post.quote) return null
  const { state } = post.quote
  const [quoted, id] = [quotedIn(post), quotedIdIn(post)]
  if (id === undefined) return <p className="quote quiet">{state === "revoked" ? words.revoked : words.missing}</p>
  // A post's address with another name leads to the right one.
  const path = pathOfPost(quoted ?? { account: post.account, id })
  if (quoted === undefined || render === undefined) return <a className="quote" href={path}>{words.link}</a>
  if (hiding !== undefined) return <p className="quote quiet" dir="auto">{filteredBy(hiding)}</p>
  const card = <blockquote className="quote" cite={path} data-href={path}>{render(quoted)}</blockquote>
  return state !== "muted_account" ? card : (
    <details className="post-warning">
      <summary>{words.muted}</summary>
      {card}
    </details>
  )
}
