/** The post that a draft answers or quotes, in short. */
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { withEmoji } from "../community/EmojiHtml.ts"
import { isFile } from "../files/Attached.ts"
import { kindOf } from "../media/Kind.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { directionOf, directionOfHtml, withDirections } from "../posts/Direction.ts"
import { withoutQuoteLink } from "../quotes/Quoted.ts"
import { useWords } from "../words/Words.ts"

/** What the reader would have to uncover in the post is only named here. Any page may lie below, so any filter counts. */
const Previews = (
  { post: { filtered, mediaAttachments, sensitive, spoilerText } }: { readonly post: Post }
): ReactNode => {
  const words = useWords()
  const isCovered = sensitive || spoilerText !== "" || (filtered ?? []).length > 0
  return (
    <div className="parent-media">
      {mediaAttachments.map((one) =>
        isCovered || !one.previewUrl
          ? <span key={one.id} className="quiet">{kindOf(one, words)}</span>
          : isFile(one)
          ? <bdi key={one.id} className="quiet">{one.file!.name}</bdi>
          : <img key={one.id} src={one.previewUrl} alt={one.description || kindOf(one, words)} />
      )}
    </div>
  )
}

export const Parent = ({ post }: { readonly post: Post }): ReactNode => {
  const { account, language, mediaAttachments, spoilerText } = post
  const content = withoutQuoteLink(post.content)
  return (
    <div className="parent">
      <Avatar account={account} />
      <div>
        <p className="parent-byline">
          <bdi className="name">
            <Name account={account} />
          </bdi>{" "}
          <span className="handle">@{account.acct}</span>
        </p>
        {spoilerText === ""
          ? (
            <div
              className="parent-text"
              lang={language ?? undefined}
              dir={directionOfHtml(content)}
              inert
              dangerouslySetInnerHTML={{ __html: withEmoji(withDirections(content), post.emojis) }}
            />
          )
          : <p className="parent-text" dir={directionOf(spoilerText)}>{spoilerText}</p>}
        {mediaAttachments.length > 0 && <Previews post={post} />}
      </div>
    </div>
  )
}
