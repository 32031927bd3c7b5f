/** The dialogs that add and remove second factors. */
import { type PublicKeyCredentialCreationOptionsJSON, startRegistration } from "@simplewebauthn/browser"
import { type ReactNode, useState } from "react"
import type { Json } from "../api/Api.ts"
import { useOwnAccount } from "../api/OwnAccount.ts"
import { say } from "../parts/Messages.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useWords } from "../words/Words.ts"
import { type Fields, StepForm } from "./StepForm.tsx"

interface Props {
  readonly close: () => void
}

type Codes = ReadonlyArray<string>

const RecoveryCodes = ({ close, codes }: Props & { readonly codes: Codes }): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const file = `data:text/plain,${encodeURIComponent(`${location.host}\n\n${codes.join("\n")}\n`)}`
  return (
    <div className="dialog-body form">
      <p role="alert">{texts.keepCodes}</p>
      <ul className="secret" dir="ltr">{codes.map((code) => <li key={code}>{code}</li>)}</ul>
      <p className="form-actions">
        <button type="button" className="button button-main" onClick={close}>{texts.done}</button>
        <a className="button" href={file} download="recovery-codes.txt">{texts.download}</a>
      </p>
    </div>
  )
}

type LastStep = "passkeys" | "recovery-codes" | "totp" | `methods/${string}/delete`

/** `save` sends the last step. Then the dialog closes, or `shown` has new recovery codes for it. */
const useLastStep = (close: () => void) => {
  const call = useOwnAccount()
  const { saved } = useWords()
  const [codes, setCodes] = useState<Codes>()
  const save = async (path: LastStep, body: object): Promise<void> => {
    const answer = await call("POST", `/log-in/${path}`, body)
    if (answer.recovery_codes) return setCodes(answer.recovery_codes)
    close()
    say(saved)
  }
  return { call, save, shown: codes && <RecoveryCodes codes={codes} close={close} /> }
}

type NewApp = Json<"POST", "/api/x/account/log-in/totp/new">

export const AddApp = ({ close }: Props): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const { call, save, shown } = useLastStep(close)
  const [app, setApp] = useState<NewApp>()
  if (app === undefined) {
    return (
      <StepForm
        action={texts.next}
        onSubmit={(proof) => call("POST", "/log-in/totp/new", proof).then(setApp)}
      />
    )
  }
  return shown ?? (
    <StepForm key="code" action={texts.turnOn} asksPassword={false} onSubmit={(fields) => save("totp", fields)}>
      <p>{texts.scan}</p>
      <a href={app.uri} className="qr-code">
        <img src={app.qr_code} alt={texts.qrCode} width={200} height={200} />
      </a>
      <p className="secret" dir="ltr">{app.secret.replaceAll(/.{4}/g, "$& ")}</p>
      <div className="field">
        <label htmlFor="totp-code">{texts.code}</label>
        <input
          id="totp-code"
          name="otp"
          className="input"
          inputMode="numeric"
          autoComplete="one-time-code"
          dir="ltr"
          required
        />
      </div>
    </StepForm>
  )
}

export const AddPasskey = ({ close }: Props): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const { call, save, shown } = useLastStep(close)
  const add = async ({ name, ...proof }: Fields): Promise<void> => {
    // WebAuthn defines these fields, so the document does not list them.
    const optionsJSON = await call(
      "POST",
      "/log-in/passkeys/new",
      proof
    ) as object as PublicKeyCredentialCreationOptionsJSON
    await save("passkeys", { name, credential: JSON.stringify(await startRegistration({ optionsJSON })) })
  }
  return shown ?? (
    <StepForm name="passkey" action={texts.next} onSubmit={add}>
      <div className="field">
        <label htmlFor="passkey-name">{texts.passkeyName}</label>
        <input id="passkey-name" name="name" className="input" maxLength={60} autoComplete="off" dir="auto" required />
      </div>
    </StepForm>
  )
}

/** A change that only needs the password. */
export const Confirmed = (
  { action, close, path, text }: Props & { readonly action: string; readonly path: LastStep; readonly text: string }
): ReactNode => {
  const { save, shown } = useLastStep(close)
  return shown ?? (
    <StepForm action={action} onSubmit={(proof) => save(path, proof)}>
      <p>
        <bdi>{text}</bdi>
      </p>
    </StepForm>
  )
}
