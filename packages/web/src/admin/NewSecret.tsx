/** The content of a dialog that shows a secret for the only time. */
import "../styles/account.css"
import type { ReactNode } from "react"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { useWords } from "../words/Words.ts"

interface Props {
  readonly keyId?: string
  readonly secret: string
  readonly close: () => void
}

/** The button that had the focus is gone with its form. */
const takeFocus = (button: HTMLButtonElement | null): void => button?.focus()

export const NewSecret = ({ close, keyId, secret }: Props): ReactNode => {
  const { notDone } = useWords()
  const texts = useTexts("admin", admin).apps
  // Browsers have no clipboard for pages without TLS.
  const copy = async (): Promise<void> => navigator.clipboard.writeText(secret)
  return (
    <div className="dialog-body form">
      <p role="alert">{texts.shownOnce}</p>
      <dl className="new-secret">
        {keyId !== undefined && (
          <>
            <dt>{texts.keyId}</dt>
            <dd className="secret" dir="ltr">{keyId}</dd>
          </>
        )}
        <dt>{texts.secret}</dt>
        <dd className="secret" dir="ltr">{secret}</dd>
      </dl>
      <p className="form-actions">
        <button
          type="button"
          className="button button-main"
          ref={takeFocus}
          onClick={() => void copy().then(() => say(texts.copied), () => say(notDone))}
        >
          {texts.copy}
        </button>
        <button type="button" className="button" onClick={close}>{texts.done}</button>
      </p>
    </div>
  )
}
