/** The line that says who will see a post. It opens the choices of who can see, reply and quote. */
import type { ReactNode } from "react"
import { usePanel } from "../fields/usePanel.ts"
import { type Audience, AudienceNote } from "../groups/Audience.tsx"
import { useQuoteChoice } from "../quotes/DraftQuote.tsx"
import { useReplyChoice } from "../replies/ReplyChoice.tsx"
import { VisibilityChoice } from "./Choices.tsx"
import type { Draft } from "./drafts/Draft.ts"

interface AudienceChoicesProps {
  /** With its defaults. */
  readonly draft: Draft
  readonly audience: Audience
  readonly isPublished: boolean
  readonly isReply: boolean
  readonly onChange: (changes: Partial<Draft>) => void
}

export const AudienceChoices = (
  { audience, draft, isPublished, isReply, onChange }: AudienceChoicesProps
): ReactNode => {
  const [isOpen, setOpen] = usePanel(".audience-button, .audience-choices")
  const replyChoice = useReplyChoice(draft, onChange)
  const reply = isPublished || isReply || audience.isGone ? undefined : replyChoice
  const quote = useQuoteChoice(draft, onChange)
  const details = [reply?.summary, quote?.summary].filter((text) => text !== undefined).join(" · ")
  return (
    <>
      <AudienceNote
        audience={audience}
        visibility={draft.visibility!}
        button={{ details, isOpen, onPress: () => setOpen(!isOpen) }}
      />
      {isOpen && (
        <div className="audience-choices">
          <VisibilityChoice draft={draft} audience={audience} isFixed={isPublished} onChange={onChange} />
          {reply?.field}
          {quote?.field}
        </div>
      )}
    </>
  )
}
