/** Asks before something that cannot be taken back. */
import { openDialog } from "./Dialogs.tsx"

interface Question {
  readonly text: string
  /** Names what happens, such as "Delete". */
  readonly yes: string
  readonly no: string
  /** It destroys nothing, so its button is not red. */
  readonly isSafe?: boolean
}

/** Shows a question over the page. Runs `act` if the person agrees. */
export const ask = ({ isSafe, no, text, yes }: Question, act: () => void): void =>
  openDialog(yes, (close) => (
    <div className="dialog-body">
      <p>{text}</p>
      <p className="form-actions">
        <button
          type="button"
          className={isSafe ? "button button-main" : "button button-destroy"}
          onClick={() => (close(), act())}
        >
          {yes}
        </button>
        <button type="button" className="button" onClick={close}>{no}</button>
      </p>
    </div>
  ))
