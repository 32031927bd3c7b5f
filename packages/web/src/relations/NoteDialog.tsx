/** A note about a person that only the viewer sees. */
import { privateNoteMax } from "@rookery/domain/Limits"
import type { ReactNode } from "react"
import { limitedTo } from "../LimitedTo.ts"
import { focusAtOnce } from "../parts/Focus.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { personDialogs } from "../words/en/community/personDialogs.ts"
import { useWords } from "../words/Words.ts"
import type { PersonDialogProps } from "./BlockDialog.tsx"
import { useSaveRelation } from "./useRelation.ts"

interface NoteDialogProps extends PersonDialogProps {
  /** The note so far. */
  readonly note: string
}

export default function NoteDialog({ account, note, onClose }: NoteDialogProps): ReactNode {
  const words = useWords()
  const texts = useTexts("personDialogs", personDialogs)
  const change = useSaveRelation(account)
  const save = (form: FormData): Promise<void> => {
    const comment = String(form.get("note")).trim()
    return change({ note: comment }, (target) => target.note.create({ comment }))
  }
  return (
    <KeptForm name={`note/${account.id}`} className="dialog-body" save={save} onSaved={onClose} onCancel={onClose}>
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
        <p id="note-hint" className="field-hint">{texts.noteHint}</p>
      </div>
      <Submit action={words.save} />
    </KeptForm>
  )
}
