/** The settings of a group, for a new one and to change one. */
import "../styles/forms.css"
import { joinings, rulesMax, visibilities } from "@rookery/domain/groups/Groups"
import * as Limits from "@rookery/domain/Limits"
import { type ReactNode, type Ref, useId, useRef, useState } from "react"
import { useAdmin } from "../api/Admin.ts"
import { limitedTo } from "../LimitedTo.ts"
import { useIsMembersOnly } from "../logIn/MembersOnly.ts"
import { codeOf, explainFailure } from "../parts/ExplainFailure.ts"
import { Switch } from "../parts/Switch.tsx"
import { useReplyTexts } from "../replies/Texts.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useWords } from "../words/Words.ts"
import type { Group } from "./Group.ts"
import { useGroupTexts } from "./Texts.ts"
import { groupsRoute } from "./useChange.ts"

/** These refusals stand at the username's field. */
const nameCodes = ["username_taken", "username_reserved"] as const

interface FieldProps {
  readonly label: string
  readonly hint?: string
  readonly problem?: string | undefined
  readonly children: (props: { id: string; className: string; "aria-describedby": string | undefined }) => ReactNode
}

const Field = ({ children, hint, label, problem }: FieldProps): ReactNode => {
  const id = useId()
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {children({ id, className: "input", "aria-describedby": hint && `${id}-hint` })}
      {hint !== undefined && <p id={`${id}-hint`} className="field-hint">{hint}</p>}
      {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
    </div>
  )
}

interface ChoiceProps {
  readonly name: string
  readonly value: string
  readonly isOn: boolean
  readonly onChoose: () => void
  readonly children: ReactNode
}

const Choice = ({ children, isOn, name, onChoose, value }: ChoiceProps): ReactNode => (
  <label className="choice">
    <input type="radio" name={name} value={value} checked={isOn} onChange={onChoose} />
    <span>{children}</span>
  </label>
)

interface TextFieldsProps {
  readonly group: Group | undefined
  readonly nameProblem: string | undefined
  readonly username: Ref<HTMLInputElement>
}

const TextFields = ({ group, nameProblem, username }: TextFieldsProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const { seenByAll } = useIsMembersOnly() ? texts.membersOnly : texts
  const name = { name: "displayName", defaultValue: group?.displayName, ...limitedTo(Limits.displayNameMax) }
  const note = { name: "note", defaultValue: group?.noteSource, ...limitedTo(Limits.noteMax) }
  const rules = { name: "rules", defaultValue: group?.rules, ...limitedTo(rulesMax) }
  return (
    <>
      <Field label={texts.name}>
        {(field) => <input {...field} {...name} required pattern=".*\S.*" dir="auto" autoComplete="off" />}
      </Field>
      {group === undefined && (
        <Field label={texts.username} hint={texts.usernameHint} problem={nameProblem}>
          {(field) => (
            <input
              {...field}
              ref={username}
              name="username"
              required
              pattern="\w+"
              title={texts.usernameHint}
              aria-invalid={nameProblem !== undefined}
              dir="ltr"
              autoComplete="off"
              autoCapitalize="none"
            />
          )}
        </Field>
      )}
      <Field label={texts.description}>{(field) => <textarea {...field} {...note} dir="auto" />}</Field>
      <Field label={words.rules} hint={seenByAll}>
        {(field) => <textarea {...field} {...rules} dir="auto" />}
      </Field>
    </>
  )
}

type Chosen = Partial<Pick<Group, "discoverable" | "joining" | "posting" | "visibility">>

interface GroupFormProps {
  /** Undefined for a new group. */
  readonly group?: Group
  readonly onSaved: (group: Group) => void
}

export const GroupForm = ({ group, onSaved }: GroupFormProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const call = useAdmin()
  const [chosen, setChosen] = useState<Chosen>({})
  const choose = (change: Chosen): void => setChosen((before) => ({ ...before, ...change }))
  // Until somebody chooses, each setting follows the one before it, like the defaults of the server.
  const visibility = chosen.visibility ?? group?.visibility ?? "public"
  const joining = chosen.joining ?? group?.joining ?? (visibility === "private" ? "invitation" : "open")
  const discoverable = chosen.discoverable ?? group?.discoverable ?? joining !== "invitation"
  const posting = chosen.posting ?? group?.posting ?? "members"
  const replyTexts = useReplyTexts()
  const [nameProblem, setNameProblem] = useState<string>()
  const username = useRef<HTMLInputElement>(null)
  const save = (form: FormData): Promise<Group | false> => {
    const fields = { ...Object.fromEntries(form), visibility, joining, discoverable, posting }
    setNameProblem(undefined)
    const sent = group ? call("PATCH", `${groupsRoute}/${group.id}`, fields) : call("POST", groupsRoute, fields)
    return sent.then(({ data }) => data, (error: unknown) => {
      if (username.current === null || !nameCodes.some((code) => code === codeOf(error))) throw error
      setNameProblem(explainFailure(error, words))
      username.current.focus({ preventScroll: true })
      username.current.scrollIntoView({ block: "nearest" })
      return false
    })
  }
  return (
    <KeptForm name={`groups/${group?.id ?? "new"}`} save={save} onSaved={onSaved} onReset={() => setChosen({})}>
      <TextFields group={group} nameProblem={nameProblem} username={username} />
      {group === undefined && (
        <fieldset className="field">
          <legend>{texts.whoReads}</legend>
          {visibilities.map((one) => (
            <Choice
              key={one}
              value={one}
              name="visibility"
              isOn={one === visibility}
              onChoose={() => choose({ visibility: one })}
            >
              {texts.visibility[one]}
              <span className="field-hint">{texts.visibilityHints[one]}</span>
            </Choice>
          ))}
          <p className="field-hint">{texts.staysSo}</p>
        </fieldset>
      )}
      <fieldset className="field">
        <legend>{texts.whoJoins}</legend>
        {joinings.map((one) => (
          <Choice key={one} value={one} name="joining" isOn={one === joining} onChoose={() => choose({ joining: one })}>
            {texts.joining[one]}
          </Choice>
        ))}
      </fieldset>
      <Switch
        name="discoverable"
        label={texts.discoverable}
        isOn={discoverable}
        onChange={(isOn) => choose({ discoverable: isOn })}
      />
      <Switch
        name="posting"
        label={replyTexts.posting}
        isOn={posting === "moderators"}
        onChange={(isOn) => choose({ posting: isOn ? "moderators" : "members" })}
      />
      <Submit action={group ? words.save : texts.createNow} />
    </KeptForm>
  )
}
