/** A line on Home, in a group, or under an opened post. It becomes the composer when somebody begins to write. */
import { type ReactNode, useEffect, useState } from "react"
import type { Post } from "../api/Api.ts"
import type { SignedIn } from "../auth/Accounts.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { useIsBanned } from "../groups/useIsBanned.ts"
import { useEntry } from "../navigation/History.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { directionOf } from "../posts/Direction.ts"
import { rulesOf } from "../replies/Rules.ts"
import { useBarrier } from "../replies/useBarrier.ts"
import { useWords } from "../words/Words.ts"
import { Composer } from "./Composer.tsx"
import { empty, replyTo } from "./drafts/Draft.ts"
import { keyOf, load } from "./drafts/StoredDrafts.ts"
import { useHasSettings } from "./Queries.ts"

interface WriteBoxProps {
  readonly me: SignedIn
  /** The post to answer. */
  readonly post?: Post
  /** The id of the group that a new post is for. */
  readonly group?: string
  readonly onSent?: () => void
}

const Box = ({ group, me, onSent, post }: WriteBoxProps): ReactNode => {
  const { replyRules, write: words } = useWords()
  const texts = useGroupTexts()
  const hasSettings = useHasSettings()
  const isBanned = useIsBanned(post)
  const barrier = useBarrier("reply", post)
  const [isOpen, setOpen] = useState(false)
  // A hidden page does not learn what happens to the draft meanwhile.
  useEffect(() => () => setOpen(false), [])
  const target = post ? `reply=${post.id}` : group ? `group=${group}` : ""
  const hint = post ? words.replyPlaceholder : group ? texts.writeIn : words.placeholder
  const draftKey = keyOf(me.id, target)
  if (!hasSettings) return null
  if (isOpen) {
    return (
      <Composer
        me={me}
        start={post === undefined ? { ...empty, group } : replyTo(post, me)}
        target={{ replyTo: post?.id }}
        isTargetGone={false}
        address={`/write?${target}`}
        draftKey={draftKey}
        parent={post}
        onSent={() => (setOpen(false), onSent?.())}
      />
    )
  }
  const refusal = post && rulesOf(post).replyRefusal
  const reason = isBanned ? texts.states.banned : refusal ? replyRules[refusal] : barrier
  if (reason !== undefined) {
    return (
      <p className="audience">
        <Icon name="info" />
        {reason}
      </p>
    )
  }
  const text = load(localStorage, draftKey)?.draft.text ?? ""
  return (
    <div className="reply-start">
      <Avatar account={me} />
      <input
        className="input"
        value={text}
        dir={directionOf(text)}
        aria-label={hint}
        placeholder={hint}
        onFocus={() => setOpen(true)}
        onChange={() => setOpen(true)}
      />
    </div>
  )
}

/** The form closes when the dialog for writing opens over it. */
export default function WriteBox(props: WriteBoxProps): ReactNode {
  return <Box key={useEntry().key} {...props} />
}
