/** The composer's choice of who can reply to a new thread. */
import { policies, type Policy } from "@rookery/domain/internal/posts/Policies"
import type { ReactNode } from "react"
import type { Draft } from "../write/drafts/Draft.ts"
import { useChoiceTexts, useReplyTexts } from "./Texts.ts"

interface ReplyChoiceProps {
  readonly draft: Draft
  readonly onChange: (changes: Pick<Draft, "replyPolicy">) => void
}

export const ReplyChoice = ({ draft, onChange }: ReplyChoiceProps): ReactNode => {
  const texts = useReplyTexts()
  const choices = useChoiceTexts(draft.group !== undefined)
  return draft.visibility !== "direct" && draft.published === undefined && (
    <label className="select" title={texts.policy}>
      <span className="hidden">{texts.policy}</span>
      <select
        value={draft.replyPolicy ?? "everybody"}
        onChange={(event) => onChange({ replyPolicy: event.target.value as Policy })}
      >
        {policies.map((policy) => <option key={policy} value={policy}>{choices[policy]}</option>)}
      </select>
    </label>
  )
}
