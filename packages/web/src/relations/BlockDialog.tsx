/** Says what a block does, before it happens. */
import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useTexts } from "../words/Areas.ts"
import { personDialogs } from "../words/en/community/personDialogs.ts"
import { useWords } from "../words/Words.ts"
import { useChangeRelation } from "./useRelation.ts"

export interface PersonDialogProps {
  readonly account: Account
  readonly onClose: () => void
}

export default function BlockDialog({ account, onClose }: PersonDialogProps): ReactNode {
  const words = useWords()
  const texts = useTexts("personDialogs", personDialogs)
  const change = useChangeRelation(account)
  const name = nameOf(account)
  const block = (): void => {
    change(
      { blocking: true, following: false, followedBy: false, requested: false },
      (target) => target.block(),
      () => say(words.relations.done.blocked(name))
    )
    onClose()
  }
  return (
    <div className="dialog-body">
      <p>{account.group ? texts.blockGroupHint(name) : texts.blockHint(name)}</p>
      <p className="form-actions">
        <button type="button" className="button button-destroy" onClick={block}>{words.relations.blockNow}</button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </div>
  )
}
