/** What a member sees of a personal invitation that does not have their address, as on a shared tablet. */
import type { ReactNode } from "react"
import type { Result } from "../../api/Api.ts"
import type { SignedIn } from "../../auth/Accounts.ts"
import { logOut } from "../../logIn/LogOut.ts"
import { ask } from "../../parts/Ask.tsx"
import { say } from "../../parts/Messages.tsx"
import { Empty } from "../../parts/States.tsx"
import { useWords } from "../../words/Words.ts"
import { useGroupTexts } from "../Texts.ts"

export type Invitee = NonNullable<Result<"GET", "/api/x/join/{code}/invitee">["invitee"]>

interface Props {
  readonly invitee: Invitee
  readonly me: SignedIn
  /** Undefined if there is nothing to join. */
  readonly onJoin: (() => void) | undefined
}

export const ForSomebodyElse = ({ invitee: { account, name }, me, onJoin }: Props): ReactNode => {
  const words = useWords()
  const { join, personal: texts } = useGroupTexts()
  const handle = `@${me.acct}`
  const question = { text: texts.question(handle), yes: join, no: words.cancel, isSafe: true }
  // The page then opens again, for a visitor or for the browser's next account.
  const leave = (): void => void logOut(me).then((isDone) => isDone || say(words.notDone))
  return (
    <Empty title={name === "" ? texts.forOther : texts.isFor(name)}>
      <p>{texts.loggedInAs(handle)}</p>
      <p className="state-actions">
        <button type="button" className="button button-main" onClick={leave}>{texts.logOut}</button>
        {account === "unknown" && onJoin && (
          <button type="button" className="button" onClick={() => ask(question, onJoin)}>{texts.isMine(handle)}</button>
        )}
      </p>
    </Empty>
  )
}
