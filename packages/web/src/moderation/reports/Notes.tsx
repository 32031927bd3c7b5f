/** What moderators tell each other about a report. */
import { commentMax } from "@rookery/domain/moderation/Moderation"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { type ModeratedReport, useAdmin } from "../../api/Admin.ts"
import { useMe } from "../../auth/Accounts.ts"
import { limitedTo } from "../../LimitedTo.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { reports } from "../../words/en/reports.ts"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { notesQuery, useChange } from "./Queries.ts"

const NoteForm = ({ path }: { readonly path: string }): ReactNode => {
  const texts = useTexts("reports", reports)
  const change = useChange()

  return (
    <KeptForm name={path} clears save={(form) => change("POST", path, { text: form.get("text") })}>
      <div className="field">
        <label htmlFor={path}>{texts.newNote}</label>
        <textarea id={path} className="input" name="text" required {...limitedTo(commentMax)} dir="auto" />
      </div>
      <Submit action={texts.addNote} className="button" />
    </KeptForm>
  )
}

export const Notes = ({ report: { id, mayAct } }: { readonly report: ModeratedReport }): ReactNode => {
  const words = useWords()
  const texts = useTexts("reports", reports)
  const me = useMe()
  const change = useChange()
  const query = useQuery(notesQuery(useAdmin(), id))
  const path = `reports/${id}/notes` as const
  return (
    <section>
      <h2 className="section-title">{texts.notes}</h2>
      <div className="setting">
        <Loaded query={query}>
          {(notes) => notes.map(({ account, createdAt, id: note, text }) => (
            <div key={note}>
              <p className="quiet">
                <bdi>{account ? nameOf(account) : moderationOf(words).deletedAccount}</bdi> · <Time at={createdAt} />
                {" "}
                {mayAct && account?.id === me?.id && (
                  <button
                    type="button"
                    className="button-quiet"
                    onClick={() => void change("DELETE", `${path}/${note}`)}
                  >
                    {texts.remove}
                  </button>
                )}
              </p>
              <blockquote dir="auto">{text}</blockquote>
            </div>
          ))}
        </Loaded>
        {mayAct && <NoteForm path={path} />}
      </div>
    </section>
  )
}
