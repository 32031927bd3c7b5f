/** The hold on open sign-ups, and the surge that started it. */
import { holdHours } from "@rookery/domain/signUp/Surges"
import type { ReactNode } from "react"
import { useWaiting } from "../admin/Waiting.ts"
import { useOptions } from "../settings/useOptions.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { isolated } from "../words/Grammar.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { useChange } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

export const HoldNotice = (): ReactNode => {
  const { code } = useLocale()
  const texts = useTexts("admin", admin).batches.hold
  const change = useChange()
  const hold = useWaiting().data?.signUpHold
  if (hold === undefined) return null
  const { active, endsAt, networks, surgeBeganAt } = hold
  return (
    <div className="admin-hold">
      {surgeBeganAt !== null && <strong>{texts.surge(Times.full(Date.parse(surgeBeganAt), code))}</strong>}
      {active && <p>{texts.until(Times.full(Date.parse(endsAt), code))}</p>}
      {active && networks.length > 0 && (
        <p>{texts.networks(new Intl.ListFormat(code).format(networks.map(isolated)))}</p>
      )}
      <p className="form-actions">
        {surgeBeganAt !== null && (
          <a className="button button-main" href={`/admin/people?status=active&joined_after=${surgeBeganAt}`}>
            {texts.review}
          </a>
        )}
        <button type="button" className="button" onClick={() => void change("DELETE", "sign_up_hold")}>
          {active ? texts.end : texts.dismiss}
        </button>
      </p>
    </div>
  )
}

export const HoldButton = (): ReactNode => {
  const texts = useTexts("admin", admin).batches.hold
  const change = useChange()
  const hold = useWaiting().data?.signUpHold
  return !(hold?.active && hold.networks.length === 0) && (
    <button type="button" className="button" onClick={() => void change("PUT", "sign_up_hold", { hours: holdHours })}>
      {texts.start(holdHours)}
    </button>
  )
}

/** For the owner of an open server without spam protection. */
export const ProtectionOffer = (): ReactNode => {
  const texts = useTexts("admin", admin).batches.hold
  const { mode } = useSignUpTexts()
  const settings = useOptions().query.data
  return settings?.signUp === "open" && !settings.signUpLimited && !settings.spamProtection && (
    <p className="admin-backup">
      {texts.offer}
      <a href="/admin/sign-up">{mode.protect}</a>
    </p>
  )
}
