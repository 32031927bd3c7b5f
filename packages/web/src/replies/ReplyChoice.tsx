/** The composer's choice of who can reply to a new thread. */
import { policies, type Policy } from "@rookery/domain/posts/Policies"
import type { Draft } from "../write/drafts/Draft.ts"
import type { PolicyChoice } from "../write/PolicyChoice.ts"
import { useChoiceTexts, useReplyTexts } from "./Texts.ts"

export const useReplyChoice = (draft: Draft, onChange: (changes: Partial<Draft>) => void): PolicyChoice | undefined => {
  const texts = useReplyTexts()
  const choices = useChoiceTexts(draft.group !== undefined)
  if (draft.visibility === "direct" || draft.visibility === "only_me" || draft.published !== undefined) return undefined
  const chosen = draft.replyPolicy ?? "everybody"
  const field = (
    <label className="select">
      <span className="hidden">{texts.policy}</span>
      <select
        value={chosen}
        onChange={(event) => onChange({ replyPolicy: event.target.value as Policy })}
      >
        {policies.map((policy) => <option key={policy} value={policy}>{choices[policy]}</option>)}
      </select>
    </label>
  )
  return { field, summary: chosen === "everybody" ? undefined : choices[chosen] }
}
