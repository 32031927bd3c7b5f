/**
 * The form of the web app. It keeps what somebody types until the server has accepted it, or they cancel. If the
 * request fails, the form stays and says why. Give its fields a `name`, and text fields a `defaultValue`, not a `value`.
 */
import { createContext, type ReactNode, type SubmitEvent, use, useMemo, useState } from "react"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useWords } from "../words/Words.ts"
import { useKept } from "./useKept.tsx"

export interface Sending<T> {
  readonly isChanged: (name: string) => boolean
  /** For a form that asks first: `save` returns false, and passes its request here once the person has agreed. */
  readonly resume: (request: PromiseLike<T>) => void
}

export interface KeptFormProps<T> {
  /** Says what the form is for, with the id of what it changes: `lists/12`. */
  readonly name: string
  readonly className?: string
  /** Sends the form. Resolves to false if the input is not saved yet, and the person needs no explanation from here. */
  readonly save: (fields: FormData, sending: Sending<T>) => PromiseLike<T | false> | false
  /** A dialog closes here, and no earlier. */
  readonly onSaved?: ((result: T) => void) | undefined
  /** Adds the button "Cancel", which discards the input. Every other way to leave keeps it. */
  readonly onCancel?: (() => void) | undefined
  /** Called when all input is discarded, here or in another tab. A form that holds choices in its state resets it here. */
  readonly onReset?: () => void
  /** Whether the fields go back to their default values after saving, as in a form that adds something. */
  readonly clears?: boolean
  /** Returns a better text for a failure than the general one, if there is one. */
  readonly explain?: (error: unknown) => string | undefined
  readonly children: ReactNode
}

interface State {
  readonly isSaving?: boolean
  readonly problem?: string
  readonly warning?: ReactNode
  readonly cancel?: (() => void) | undefined
}

const StateContext = createContext<State>({})

const Form = <T,>(props: KeptFormProps<T>): ReactNode => {
  const { children, className = "form", clears = false, explain, name, onCancel, onReset, onSaved, save } = props
  const words = useWords()
  const { attach, discard, isChanged, onChange, restored, send, warning } = useKept(name)
  const [state, setState] = useState<State>({})
  const submit = async (form: HTMLFormElement, request?: PromiseLike<T>): Promise<void> => {
    const forget = send()
    setState({ isSaving: true })
    try {
      const resume = (next: PromiseLike<T>): void => void submit(form, next)
      const result = await (request ?? save(new FormData(form), { isChanged, resume }))
      setState({})
      if (result === false) return
      forget(clears)
      for (const secret of form.querySelectorAll<HTMLInputElement>("[type=password]")) secret.value = ""
      onSaved?.(result)
    } catch (error) {
      const problem = explain?.(error) ?? explainFailure(error, words)
      setState({ problem })
      // The person has left the form, and must not believe that it was saved.
      if (form.getClientRects().length === 0) say(problem)
    }
  }
  const onSubmit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    if (!state.isSaving) void submit(event.currentTarget)
  }
  const shared = useMemo(
    () => ({ ...state, warning, cancel: onCancel && (() => (discard(), onCancel())) }),
    [discard, onCancel, state, warning]
  )
  return (
    <form ref={attach} className={className} onChange={onChange} onReset={onReset} onSubmit={onSubmit}>
      {restored}
      <StateContext value={shared}>{children}</StateContext>
    </form>
  )
}

/** With another name, it is another form, whose fields start afresh. */
export const KeptForm = <T,>(props: KeptFormProps<T>): ReactNode => <Form key={props.name} {...props} />

interface SubmitProps {
  /** The text of the button. */
  readonly action: string
  /** Names the button for screen readers, where a page has several with the same text. */
  readonly label?: string
  readonly className?: string
  readonly isDisabled?: boolean
  /** More buttons. */
  readonly children?: ReactNode
}

/** The end of a `KeptForm`: why it was not saved, and its buttons. */
export const Submit = (
  { action, children, className = "button button-main", isDisabled, label }: SubmitProps
): ReactNode => {
  const words = useWords()
  const { cancel, isSaving, problem, warning } = use(StateContext)
  return (
    <>
      {!isSaving && warning}
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      <p className="form-actions">
        {/* A disabled button would lose the focus, and Escape would no longer reach the dialog. */}
        <button className={className} aria-label={label} aria-disabled={isSaving} disabled={isDisabled}>
          {action}
        </button>
        {children}
        {cancel && <button type="button" className="button" onClick={cancel}>{words.cancel}</button>}
      </p>
    </>
  )
}
