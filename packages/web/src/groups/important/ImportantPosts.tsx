/** A group's important posts: in full until the member acknowledges them, and then in a folded list. */
import { lazy, type ReactNode, Suspense, useRef } from "react"
import type { Post } from "../../api/Api.ts"
import { useFilter } from "../../filters/Contexts.ts"
import { Icon } from "../../parts/Icon.tsx"
import { Guard } from "../../parts/Late.tsx"
import { pathOfPost } from "../../posts/Addresses.ts"
import { directionOf } from "../../posts/Direction.ts"
import { excerpt } from "../../posts/PlainText.ts"
import { textlessLabel } from "../../posts/Textless.ts"
import { KindContext } from "../../timelines/Kind.ts"
import { useWords } from "../../words/Words.ts"
import { type Group, isMember, moderates } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { CountedPost } from "../threads/ThreadView.tsx"
import { GotIt } from "./GotIt.tsx"
import { staysOnTop } from "./OnTop.ts"
import { useImportant } from "./Queries.ts"

const WaitingMembers = lazy(() => import("./WaitingMembers.tsx"))

/** Most characters of a post in its line. */
const excerptMax = 120

/** What a filter or a content warning covers stays covered. */
const Line = ({ post }: { readonly post: Post }): ReactNode => {
  const words = useWords()
  const text = useFilter(post) ??
    (post.spoilerText || excerpt(post.content, excerptMax) || textlessLabel(post, words))
  return <a href={pathOfPost(post)} dir={directionOf(text)}>{text}</a>
}

export const ImportantPosts = ({ group }: { readonly group: Group }): ReactNode => {
  const texts = useGroupTexts().important
  const all = useImportant(group.id, isMember(group))
  const section = useRef<HTMLDivElement>(null)
  if (all.length === 0) return null
  const done = all.filter((one) => !staysOnTop(group, one))
  const waitingFor = ({ id }: Post): ReactNode =>
    moderates(group) && (
      <Guard failed={null}>
        <Suspense>
          <WaitingMembers group={group.id} post={id} />
        </Suspense>
      </Guard>
    )
  return (
    <div className="important" ref={section} tabIndex={-1}>
      {all.filter((one) => staysOnTop(group, one)).map(({ isAcknowledged, post }) => (
        <div key={post.id} className="important-post">
          <h2>
            <Icon name="megaphone" />
            {texts.title}
          </h2>
          <KindContext value="group">
            <CountedPost group={group} post={post} />
          </KindContext>
          <div className="important-actions">
            {!isAcknowledged && (
              <GotIt group={group.id} post={post.id} onDone={() => section.current?.focus({ preventScroll: true })} />
            )}
            {waitingFor(post)}
          </div>
        </div>
      ))}
      {done.length > 0 && (
        <details className="important-done">
          <summary>{texts.list(done.length)}</summary>
          <ul>
            {done.map(({ post }) => (
              <li key={post.id}>
                <Line post={post} />
              </li>
            ))}
          </ul>
        </details>
      )}
    </div>
  )
}
