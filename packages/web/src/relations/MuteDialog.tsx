/** Mutes a person, for some time or until one changes it. */
import type { ReactNode, SubmitEvent } from "react"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import type { PersonDialogProps } from "./BlockDialog.tsx"
import { useChangeRelation } from "./useRelation.ts"

/** Seconds; 0 is without end. */
const durations = [0, 3_600, 86_400, 604_800, 2_592_000] as const

export default function MuteDialog({ account, onClose }: PersonDialogProps): ReactNode {
  const words = useWords()
  const texts = words.relations
  const change = useChangeRelation(account)
  const name = nameOf(account)
  const mute = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const form = new FormData(event.currentTarget)
    const choice = { duration: Number(form.get("duration")), notifications: form.has("notifications") }
    change(
      { muting: true, mutingNotifications: choice.notifications },
      (target) => target.mute(choice),
      () => say(texts.done.muted(name))
    )
    onClose()
  }
  return (
    <form className="dialog-body" onSubmit={mute}>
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
      <p className="form-actions">
        <button className="button button-main">{texts.muteNow}</button>
        <button type="button" className="button" onClick={onClose}>{words.cancel}</button>
      </p>
    </form>
  )
}
