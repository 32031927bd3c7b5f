/** Asks the writer of a message whether the people whom its text mentions should get it. It stands inside the form. */
import { Name } from "../community/CustomEmoji.tsx"
import "../styles/recipients.css"
import { type ReactNode, useEffect, useId, useRef } from "react"
import type { Account } from "../api/Api.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { useLocale } from "../words/Words.ts"
import { conversationsOf } from "./Texts.ts"

interface ConfirmRecipientsProps {
  readonly accounts: ReadonlyArray<Account>
  readonly onInclude: () => void
  /** Sends the message without them. Leave it out if nobody else would get the message. */
  readonly onLeaveOut?: (() => void) | undefined
  readonly onCancel: () => void
}

export const ConfirmRecipients = ({ accounts, onCancel, onInclude, onLeaveOut }: ConfirmRecipientsProps): ReactNode => {
  const { code, words } = useLocale()
  const texts = conversationsOf(words)
  const title = useId()
  const frame = useRef<HTMLElement>(null)
  // No button takes the focus: a second press of Enter must not answer the question.
  useEffect(() => frame.current!.focus(), [])
  const names = new Intl.ListFormat(code).format(accounts.map(({ acct }) => `@${acct}`))
  return (
    <section ref={frame} className="confirm-recipients" aria-labelledby={title} tabIndex={-1}>
      <h2 id={title}>{onLeaveOut ? texts.confirm(names) : texts.confirmOnly(names)}</h2>
      <ul>
        {accounts.map((account) => (
          <li key={account.id}>
            <Avatar account={account} size={32} />
            <bdi className="name">
              <Name account={account} />
            </bdi>
            <span className="handle">@{account.acct}</span>
          </li>
        ))}
      </ul>
      <p className="quiet">{texts.confirmHint}{onLeaveOut && ` ${texts.leaveOutHint}`}</p>
      <p className="confirm-answers">
        {onLeaveOut && <button type="button" className="button" onClick={onLeaveOut}>{texts.leaveOut(names)}</button>}
        <button type="button" className="button" onClick={onInclude}>{texts.include(names)}</button>
        <button type="button" className="button-quiet" onClick={onCancel}>{texts.keepWriting}</button>
      </p>
    </section>
  )
}
