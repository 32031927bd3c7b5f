/** What the staff's sections for the community share. */
import "../../styles/community.css"
import { useQuery, useQueryClient, type UseQueryResult } from "@tanstack/react-query"
import { type ReactNode, useId } from "react"
import { type AdminResult, type CallAdmin, useAdmin } from "../../api/Admin.ts"
import { whenFresh } from "../../api/Reloading.ts"
import { ask } from "../../parts/Ask.tsx"
import { openDialog } from "../../parts/Dialogs.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Icon, type IconName } from "../../parts/Icon.tsx"
import { say } from "../../parts/Messages.tsx"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import { useWords } from "../../words/Words.ts"

export const useAdminList = <Path extends string>(path: Path): UseQueryResult<AdminResult<"GET", Path>> => {
  const call = useAdmin()
  return useQuery({
    queryKey: ["admin", "community", path],
    queryFn: async () => (await call("GET", path)).data,
    staleTime: 0
  })
}

/** Returns a function that sends a change, and resolves when the screen shows it. */
export const useChange = (): CallAdmin => {
  const [call, queries] = [useAdmin(), useQueryClient()]
  return async (...request) => {
    const answer = await call(...request)
    await whenFresh(queries)
    return answer
  }
}

interface FormProps {
  /** As in `KeptForm`. */
  readonly name: string
  readonly clears?: boolean
  /** The text of the button. */
  readonly action: string
  readonly save: (fields: FormData) => Promise<unknown>
  readonly onSaved?: () => void
  readonly children: ReactNode
}

/** A form with one button, which says "Saved". */
export const Form = ({ action, children, clears = false, name, onSaved, save }: FormProps): ReactNode => {
  const words = useWords()
  return (
    <KeptForm name={name} clears={clears} save={save} onSaved={() => (onSaved?.(), say(words.saved))}>
      {children}
      <Submit action={action} />
    </KeptForm>
  )
}

interface FieldProps {
  readonly name: string
  readonly label: string
  readonly hint?: string
  /** `textarea`, or a type of `<input>`. */
  readonly type?: string
  readonly defaultValue?: string | undefined
  readonly required?: boolean
  readonly min?: string
}

export const Field = ({ hint, label, type = "text", ...rest }: FieldProps): ReactNode => {
  const id = useId()
  const shared = { ...rest, id, className: "input", autoComplete: "off", "aria-describedby": hint && `${id}-hint` }
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {type === "textarea"
        ? <textarea {...shared} dir="auto" />
        : <input {...shared} type={type} dir={type === "text" ? "auto" : undefined} />}
      {hint !== undefined && <p className="field-hint" id={`${id}-hint`}>{hint}</p>}
    </div>
  )
}

interface ToolProps {
  readonly icon: IconName
  readonly label: string
  readonly onClick: () => void
}

export const Tool = ({ icon, label, onClick }: ToolProps): ReactNode => (
  <button type="button" className="button-icon" aria-label={label} title={label} onClick={onClick}>
    <Icon name={icon} />
  </button>
)

/** Returns a function that says why a request has failed. */
export const useSayProblem = (): (error: unknown) => void => {
  const words = useWords()
  return (error) => void say(explainFailure(error, words))
}

/** Opens a form with the fields in a dialog. */
export const EditButton = ({ children, name, save }: Pick<FormProps, "children" | "name" | "save">): ReactNode => {
  const words = useWords()
  const { edit } = useTexts("community", community)
  const open = (): void =>
    openDialog(edit, (close) => (
      <div className="dialog-body">
        <Form name={name} action={words.save} save={save} onSaved={close}>{children}</Form>
      </div>
    ))
  return <Tool icon="pencil" label={edit} onClick={open} />
}

export const DeleteButton = ({ path, question }: { readonly path: string; readonly question: string }): ReactNode => {
  const words = useWords()
  const { remove } = useTexts("community", community)
  const [change, sayProblem] = [useChange(), useSayProblem()]
  const confirm = (): void =>
    ask({ text: question, yes: remove, no: words.cancel }, () => void change("DELETE", path).catch(sayProblem))
  return <Tool icon="trash" label={remove} onClick={confirm} />
}
