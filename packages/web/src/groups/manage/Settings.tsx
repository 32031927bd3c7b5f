/** The pictures and settings of a group, and its deletion. */
import { useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { removeWhere } from "../../api/Cache.ts"
import { navigate } from "../../navigation/History.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { AccountPictures, type PictureFields } from "../../settings/ProfilePictures.tsx"
import { useWords } from "../../words/Words.ts"
import { type Group, groupOf } from "../Group.ts"
import { GroupForm } from "../GroupForm.tsx"
import { useGroupTexts } from "../Texts.ts"
import { groupsRoute, useChange } from "../useChange.ts"
import { DeleteDialog } from "./DeleteDialog.tsx"

export const Settings = ({ group, mayDelete }: { readonly group: Group; readonly mayDelete: boolean }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const call = useAdmin()
  const queries = useQueryClient()
  const change = useChange(group)
  const savePicture = (fields: PictureFields): Promise<boolean> => {
    const form = new FormData()
    for (const [name, value] of Object.entries(fields)) form.set(name, value)
    return change("PATCH", "", form)
  }
  const remove = (): void =>
    void call("DELETE", `${groupsRoute}/${group.id}`).then(() => {
      navigate("/groups")
      removeWhere(queries, (post) => groupOf(post)?.id === group.id)
      say(words.write.deleted)
    }, (error: unknown) => say(explainFailure(error, words)))
  const ask = (): void =>
    openDialog(texts.delete, (close) => <DeleteDialog group={group} onDelete={remove} onClose={close} />)
  return (
    <>
      <section className="setting">
        <AccountPictures account={group} save={savePicture} remove={(which) => change("DELETE", `/${which}`)} />
        <GroupForm group={group} onSaved={() => say(words.saved)} />
      </section>
      {mayDelete && (
        <section className="setting">
          <button type="button" className="button button-danger" onClick={ask}>
            {texts.delete}
          </button>
        </section>
      )}
    </>
  )
}
