/** Asks for a group's name before it is deleted, since everybody's posts go with it. */
import { type ReactNode, type SubmitEvent, useState } from "react"
import { focusAtOnce } from "../../parts/Focus.ts"
import { nameOf } from "../../posts/Addresses.ts"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"

interface DeleteDialogProps {
  readonly group: Group
  readonly onDelete: () => void
  readonly onClose: () => void
}

/** Phones add capitals and spaces, and Japanese keyboards type wide letters. */
const plain = (name: string): string => name.normalize("NFKC").trim().toLowerCase()

export const DeleteDialog = ({ group, onClose, onDelete }: DeleteDialogProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const [typed, setTyped] = useState("")
  const isNamed = [nameOf(group), group.acct, `@${group.acct}`].some((name) => plain(name) === plain(typed))
  const submit = (event: SubmitEvent): void => {
    event.preventDefault()
    onClose()
    onDelete()
  }
  return (
    <form className="dialog-body" onSubmit={submit}>
      <p>{texts.deleteQuestion(nameOf(group))}</p>
      <div className="field">
        {/* Unlike a display name, every keyboard can type it. */}
        <label htmlFor="deleted-group">{texts.typeName(group.acct)}</label>
        <input
          id="deleted-group"
          className="input"
          value={typed}
          onChange={({ target }) => setTyped(target.value)}
          dir="auto"
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          ref={focusAtOnce}
        />
      </div>
      <p className="form-actions">
        <button className="button button-destroy" disabled={!isNamed}>{texts.delete}</button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </form>
  )
}
