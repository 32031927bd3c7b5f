/** Says whom a change of single sign-on would lock out, before the owner makes it. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Entity } from "../api/Api.ts"
import { useMe } from "../auth/Accounts.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { useTexts } from "../words/Areas.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import { useLocale } from "../words/Words.ts"

interface Change {
  /** The settings after the change. Without an issuer, single sign-on is off. */
  readonly after: { readonly issuer?: string; readonly required?: boolean }
  /** What else follows from the change. */
  readonly meanings: ReadonlyArray<string>
  /** Whether the client id changes, whose effect the server cannot count. */
  readonly changesClient?: boolean
  /** The text of the button. */
  readonly yes: string
  readonly act: () => void
}

type People = Entity<"Lockouts">["lockedOut"]

const Names = ({ people: { count, usernames }, text }: { readonly people: People; readonly text: string }): ReactNode =>
  count > 0 && (
    <>
      <p>{text}</p>
      <p className="quiet" dir="ltr">
        {usernames.map((name) => `@${name}`).join(", ")}
        {count > usernames.length && ", …"}
      </p>
    </>
  )

const Question = (
  { act, after, changesClient = false, close, meanings, yes }: Change & { readonly close: () => void }
): ReactNode => {
  const { cancel, lockouts: texts } = useTexts("secondFactor", secondFactor)
  const { code } = useLocale()
  const me = useMe()
  const call = useAdmin()
  const query = useQuery({
    queryKey: ["admin", "sso lockouts", after],
    queryFn: async () => (await call("GET", "sso/lockouts", after)).data,
    // An earlier count must not stand in for the present one.
    gcTime: 0
  })
  return (
    <div className="dialog-body">
      {meanings.map((text) => <p key={text}>{text}</p>)}
      <Loaded query={query}>
        {({ lockedOut, mustLink, silentDatacenters: silent }) => (
          <>
            <Names people={mustLink} text={texts.mustLink(mustLink.count)} />
            <Names people={lockedOut} text={texts.lockedOut(lockedOut.count)} />
            {me && lockedOut.usernames.includes(me.acct) && <p className="field-error" role="alert">{texts.you}</p>}
            {silent.length > 0
              ? (
                <p className="field-error" role="alert">
                  {texts.noAnswerFrom(new Intl.ListFormat(code).format(silent))}
                </p>
              )
              : mustLink.count + lockedOut.count === 0 && !changesClient && <p>{texts.nobody}</p>}
          </>
        )}
      </Loaded>
      <p className="form-actions">
        <button
          type="button"
          className="button button-destroy"
          disabled={query.isPending}
          onClick={() => (close(), act())}
        >
          {yes}
        </button>
        <button type="button" className="button" onClick={close}>{cancel}</button>
      </p>
    </div>
  )
}

/** Runs `act` if the owner agrees. */
export const askAboutLockouts = (change: Change): void =>
  openDialog(change.yes, (close) => <Question {...change} close={close} />)
