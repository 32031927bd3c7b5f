/** Mutes a person, for some time or until one changes it. */
import type { ReactNode } from "react"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { KeptForm, Submit } from "../unsent/KeptForm.tsx"
import { useTexts } from "../words/Areas.ts"
import { personDialogs } from "../words/en/community/personDialogs.ts"
import { useWords } from "../words/Words.ts"
import type { PersonDialogProps } from "./BlockDialog.tsx"
import { useSaveRelation } from "./useRelation.ts"

/** Seconds; 0 is without end. */
const durations = [0, 3_600, 86_400, 604_800, 2_592_000] as const

export default function MuteDialog({ account, onClose }: PersonDialogProps): ReactNode {
  const words = useWords()
  const texts = useTexts("personDialogs", personDialogs)
  const change = useSaveRelation(account)
  const name = nameOf(account)
  const mute = async (form: FormData): Promise<void> => {
    const choice = { duration: Number(form.get("duration")), notifications: form.has("notifications") }
    await change({ muting: true, mutingNotifications: choice.notifications }, (target) => target.mute(choice))
    say(words.relations.done.muted(name))
  }
  return (
    <KeptForm name={`mute/${account.id}`} className="dialog-body" save={mute} onSaved={onClose} onCancel={onClose}>
      <p>{texts.muteHint(name)}</p>
      <fieldset className="field">
        <legend>{texts.muteFor}</legend>
        {durations.map((seconds) => (
          <label key={seconds} className="choice">
            <input type="radio" name="duration" value={seconds} defaultChecked={seconds === 0} />
            <span>{texts.muteTimes[seconds]}</span>
          </label>
        ))}
      </fieldset>
      <label className="switch">
        <span>{texts.muteNotifications}</span>
        <input type="checkbox" name="notifications" defaultChecked />
      </label>
      <Submit action={words.relations.muteNow} />
    </KeptForm>
  )
}
