/** The steps of the page that welcomes a new member. */
import { type ReactNode, useEffect, useRef, useState } from "react"
import { PictureField } from "../media/PictureDrop.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { openCropEditor } from "../settings/ProfilePictures.tsx"
import { preferencesOf } from "../settings/Texts.ts"
import { type OwnAccount, type OwnChange, useSaveOwn } from "../settings/useOwnAccount.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { firstSteps } from "../words/en/community/firstSteps.ts"
import { useWords } from "../words/Words.ts"
import { FirstPeople } from "./FirstPeople.tsx"

interface StepProps {
  readonly own: OwnAccount
  readonly onNext: () => void
  readonly onBack: () => void
}

/** Takes the focus, since the button that opened the step is gone. Screen readers then read the new step. */
const Heading = ({ hint, title }: { readonly title: string; readonly hint: string }): ReactNode => {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  return (
    <header>
      <h2 ref={heading} tabIndex={-1}>{title}</h2>
      <p className="quiet">{hint}</p>
    </header>
  )
}

/** Saves a change of the profile. If the server refuses it, `problem` shows why. */
const useSaving = () => {
  const words = useWords()
  const saveOwn = useSaveOwn()
  const [isSaving, setSaving] = useState(false)
  const [reason, setReason] = useState<string>()
  const save = (change: OwnChange): void => {
    setSaving(true)
    setReason(undefined)
    saveOwn(change)
      .catch((error: unknown) => setReason(explainFailure(error, words)))
      .finally(() => setSaving(false))
  }
  return { save, isSaving, problem: reason !== undefined && <p className="field-error" role="alert">{reason}</p> }
}

export const NameStep = ({ onNext, own }: StepProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("firstSteps", firstSteps)
  const saveOwn = useSaveOwn()
  const save = async (form: FormData): Promise<void> => {
    const displayName = String(form.get("name")).trim()
    if (displayName !== own.displayName) await saveOwn({ displayName })
  }
  return (
    <KeptForm name="first-name" className="first-step" save={save} onSaved={onNext}>
      <Heading title={texts.name} hint={texts.nameHint(`@${own.acct}`)} />
      <div className="field">
        <label htmlFor="first-name">{preferencesOf(words).profile.name}</label>
        <input
          id="first-name"
          className="input"
          name="name"
          defaultValue={own.displayName}
          dir="auto"
          autoComplete="name"
        />
      </div>
      <Submit action={texts.next} />
    </KeptForm>
  )
}

export const PictureStep = ({ onBack, onNext, own }: StepProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("firstSteps", firstSteps)
  const { isSaving, problem, save } = useSaving()
  return (
    <div className="first-step">
      <Heading title={texts.picture} hint={texts.pictureHint} />
      <PictureField
        label={texts.picture}
        preview={<Avatar account={own} size={80} />}
        isBusy={isSaving}
        onFiles={([file]) => openCropEditor(texts.picture, "avatar", file!, (fields) => save(fields))}
      />
      {problem}
      <p className="form-actions">
        <button type="button" className="button button-main" disabled={isSaving} onClick={onNext}>{texts.next}</button>
        <button type="button" className="button" onClick={onBack}>{words.back}</button>
      </p>
    </div>
  )
}

export const PeopleStep = ({ onBack, onNext }: StepProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("firstSteps", firstSteps)
  return (
    <>
      <div className="first-step">
        <Heading title={texts.people} hint={texts.peopleHint} />
      </div>
      <FirstPeople />
      <p className="form-actions first-steps-end">
        <button type="button" className="button button-main" onClick={onNext}>{texts.done}</button>
        <button type="button" className="button" onClick={onBack}>{words.back}</button>
      </p>
    </>
  )
}
