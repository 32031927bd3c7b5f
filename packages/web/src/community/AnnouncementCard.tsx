/** An announcement with its reactions. */
import "../styles/community.css"
import { reactionsMax } from "@rookery/domain/community/Announcements"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { EmojiChooser } from "../emoji/EmojiButton.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { Icon } from "../parts/Icon.tsx"
import { say } from "../parts/Messages.tsx"
import { Time } from "../parts/Time.tsx"
import { directionOfHtml } from "../posts/Direction.ts"
import { useTexts } from "../words/Areas.ts"
import { community } from "../words/en/community.ts"
import { useWords } from "../words/Words.ts"
import { EmojiPicture } from "./CustomEmoji.tsx"
import { withEmoji } from "./EmojiHtml.ts"
import { type Announcement } from "./Queries.ts"

export default function AnnouncementCard({ announcement }: { readonly announcement: Announcement }): ReactNode {
  const words = useWords()
  const texts = useTexts("community", community).announcements
  const api = useApi()
  const { content, emojis, id, publishedAt, reactions, read } = announcement
  const target = api.v1.announcements.$select(id)
  const send = (request: Promise<unknown>): void =>
    void request.catch((error: unknown) => say(explainFailure(error, words)))
  // The keycap with a number sign would end the path.
  const reaction = (name: string) => target.reactions.$select(name.replace("#", "%23"))
  return (
    <article className="announcement">
      <header>
        <h2>{texts.one}</h2>
        <span className="post-time">
          <Time at={publishedAt} />
        </span>
        {read !== true && (
          <button
            type="button"
            className="button-icon"
            aria-label={texts.dismiss}
            title={texts.dismiss}
            onClick={() => send(target.dismiss())}
          >
            <Icon name="x" />
          </button>
        )}
      </header>
      <div
        className="post-text document"
        dir={directionOfHtml(content)}
        dangerouslySetInnerHTML={{ __html: withEmoji(content, emojis) }}
      />
      <div className="announcement-reactions">
        {reactions.map(({ count, me, name, staticUrl, url }) => (
          <button
            key={name}
            type="button"
            className="button"
            aria-pressed={me}
            onClick={() => send(me ? reaction(name).remove() : reaction(name).update())}
          >
            {url && staticUrl ? <EmojiPicture emoji={{ shortcode: name, staticUrl, url }} /> : name} {count}
          </button>
        ))}
        {reactions.length < reactionsMax && (
          <EmojiChooser
            label={texts.react}
            isReaction
            onChoose={(emoji) => send(reaction(emoji.replaceAll(":", "")).update())}
          />
        )}
      </div>
    </article>
  )
}
