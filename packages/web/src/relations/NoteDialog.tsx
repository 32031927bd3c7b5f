/** A note about a person that only the viewer sees. */
import { privateNoteMax } from "@rookery/domain/Limits"
import type { ReactNode, SubmitEvent } from "react"
import { limitedTo } from "../LimitedTo.ts"
import { focusAtOnce } from "../parts/Focus.ts"
import { useWords } from "../words/Words.ts"
import type { PersonDialogProps } from "./BlockDialog.tsx"
import { useChangeRelation } from "./useRelation.ts"

interface NoteDialogProps extends PersonDialogProps {
  /** The note so far. */
  readonly note: string
}

export default function NoteDialog({ account, note, onClose }: NoteDialogProps): ReactNode {
  const words = useWords()
  const change = useChangeRelation(account)
  const save = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const comment = String(new FormData(event.currentTarget).get("note")).trim()
    change({ note: comment }, (target) => target.note.create({ comment }))
    onClose()
  }
  return (
    <form className="dialog-body" onSubmit={save}>
      <div className="field">
        <textarea
          className="input"
          name="note"
          defaultValue={note}
          {...limitedTo(privateNoteMax)}
          aria-label={words.relations.myNote}
          aria-describedby="note-hint"
          dir="auto"
          ref={focusAtOnce}
        />
        <p id="note-hint" className="field-hint">{words.relations.noteHint}</p>
      </div>
      <p className="form-actions">
        <button className="button button-main">{words.save}</button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </form>
  )
}
