/** The reactions below a post. Pressing one joins it, or takes one's own back. Visitors get to see who reacted. */
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useMe } from "../auth/Accounts.ts"
import { EmojiPicture } from "../community/CustomEmoji.tsx"
import { pathOfPost } from "../posts/Addresses.ts"
import { compactNumber } from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { type Named, type Reaction, reactionsOf } from "./Likes.ts"
import { useLike } from "./useLike.ts"

export const ReactionEmoji = ({ name, staticUrl, url }: Named): ReactNode =>
  url && staticUrl ? <EmojiPicture emoji={{ shortcode: name, staticUrl, url }} /> : name

export const Counted = ({ reaction }: { readonly reaction: Reaction }): ReactNode => (
  <span className="reaction">
    <ReactionEmoji {...reaction} /> <span>{compactNumber(reaction.count, useLocale().code)}</span>
  </span>
)

export const pathOfReaction = (post: Post, { name }: Named): string =>
  `${pathOfPost(post)}/likes?emoji=${encodeURIComponent(name)}`

export const ReactionChips = ({ post }: { readonly post: Post }): ReactNode => {
  const isVisitor = useMe() === undefined
  const { words } = useLocale()
  const setLike = useLike(post)
  const reactions = reactionsOf(post)
  return reactions.length > 0 && (
    <div className="reactions" role="group" aria-label={words.threads.reactions}>
      {reactions.map((one) =>
        isVisitor
          ? (
            <a key={one.name} href={pathOfReaction(post, one)}>
              <Counted reaction={one} />
            </a>
          )
          : (
            <button key={one.name} type="button" aria-pressed={one.me} onClick={() => setLike(!one.me && one)}>
              <Counted reaction={one} />
            </button>
          )
      )}
    </div>
  )
}
