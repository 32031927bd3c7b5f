/** One's own passkeys, authenticator app, recovery codes and single sign-on. */
import type { ReactNode } from "react"
import "../styles/account.css"
import { openDialog } from "../parts/Dialogs.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { AddApp, AddPasskey, Confirmed } from "./MethodDialogs.tsx"
import { StepForm } from "./StepForm.tsx"
import { hasSecondFactor, isLinked, type Method, type Methods, useMethods } from "./useMethods.ts"
import { useProvider } from "./useProvider.ts"

const Opens = (
  { children, title }: { readonly title: string; readonly children: Parameters<typeof openDialog>[1] }
) => <button type="button" className="button" onClick={() => openDialog(title, children)}>{title}</button>

interface RowProps {
  readonly method: Method
  readonly name: string
  readonly isFixed: boolean
}

const Row = ({ isFixed, method, name }: RowProps): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const { code } = useLocale()
  const remove = (): void =>
    openDialog(
      texts.remove,
      (close) => <Confirmed action={texts.remove} path={`methods/${method.id}/delete`} text={name} close={close} />
    )
  return (
    <li>
      <span>
        <bdi className="name">{name}</bdi>
        <span className="quiet">{texts.added(Times.full(Date.parse(method.created_at), code))}</span>
        {method.needs_password === true && <span className="quiet">{texts.onlyAfterPassword}</span>}
      </span>
      {!isFixed && (
        <button type="button" className="button-quiet" aria-label={`${texts.remove}: ${name}`} onClick={remove}>
          {texts.remove}
        </button>
      )}
    </li>
  )
}

interface GroupProps {
  readonly title: string
  readonly hint: string
  readonly methods?: ReadonlyArray<Method>
  /** Replaces the names of the methods. */
  readonly name?: string
  /** Whether the methods cannot be removed. */
  readonly isFixed?: boolean
  readonly children?: ReactNode
}

const Group = ({ children, hint, isFixed = false, methods = [], name, title }: GroupProps): ReactNode => (
  <section className="setting">
    <h2>{title}</h2>
    <p className="quiet">{hint}</p>
    {methods.length > 0 && (
      <ul className="logins">
        {methods.map((one) => <Row key={one.id} method={one} name={name ?? one.name} isFixed={isFixed} />)}
      </ul>
    )}
    {children}
  </section>
)

const Groups = ({ state }: { readonly state: Methods }): ReactNode => {
  const texts = useTexts("secondFactor", secondFactor)
  const openProvider = useProvider()
  const { passkey_origin: origin, provider } = state
  const ofType = (type: Method["type"]) => state.methods.filter((one) => one.type === type)
  const isOn = hasSecondFactor(state)
  // A front of 0.11 sends neither field.
  const sent: Partial<Methods> = state
  const linked = sent.linked ?? isLinked(state)
  const isRequired = (sent.password_use ?? "everything") !== "everything"
  return (
    <>
      <section className="setting">
        <p>{isOn ? texts.isOn : texts.isOff}</p>
        {state.second_factor_required && !isOn && <p className="field-error">{texts.required}</p>}
      </section>
      <Group
        title={texts.passkeys}
        hint={isRequired ? texts.requirement.passkeysHint : texts.passkeysHint}
        methods={ofType("passkey")}
      >
        {origin === location.origin
          ? <Opens title={texts.addPasskey}>{(close) => <AddPasskey close={close} />}</Opens>
          : <p>{origin === null ? texts.noPasskeys : texts.passkeysAt(origin)}</p>}
      </Group>
      <Group title={texts.app} hint={texts.appHint} methods={ofType("totp")} name={texts.app}>
        <Opens title={ofType("totp").length > 0 ? texts.replaceApp : texts.addApp}>
          {(close) => <AddApp close={close} />}
        </Opens>
      </Group>
      {isOn && (
        <Group title={texts.codes} hint={texts.codesLeft(state.recovery_codes_left)}>
          <Opens title={texts.newCodes}>
            {(close) => <Confirmed action={texts.next} path="recovery-codes" text={texts.oldCodesEnd} close={close} />}
          </Opens>
        </Group>
      )}
      {!isLinked(state) && ofType("sso").length > 0 && (
        <Group title={texts.formerProvider} hint={texts.formerProviderHint} methods={ofType("sso")} />
      )}
      {provider !== null && (
        <Group
          title={texts.sso}
          hint={isRequired ? texts.requirement.onlyWith(provider.name) : texts.ssoHint(provider.name)}
          isFixed={isRequired}
          methods={isLinked(state) ? ofType("sso") : []}
          name={provider.name}
        >
          {!linked && (
            <Opens title={texts.link(provider.name)}>
              {() => <StepForm action={texts.next} onSubmit={(proof) => openProvider("link", proof)} />}
            </Opens>
          )}
        </Group>
      )}
    </>
  )
}

export default function SecuritySection(): ReactNode {
  return <Loaded query={useMethods()}>{(state) => <Groups state={state} />}</Loaded>
}
