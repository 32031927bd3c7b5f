/** Offers once, on a touch screen, to put the app on the Home Screen and to turn on push. */
import "../styles/install.css"
import { type ReactNode, useEffect, useState } from "react"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { say } from "../parts/Messages.tsx"
import * as Subscription from "../push/Subscription.ts"
import { useTexts } from "../words/Areas.ts"
import { push } from "../words/en/push.ts"
import { useWords } from "../words/Words.ts"
import { countVisit, markOffered } from "./Visits.ts"

const isInstalled = (): boolean => matchMedia("(display-mode: standalone)").matches

const mayAskForPush = (): boolean => Subscription.isSupported() && Notification.permission === "default"

const isDue = (): boolean =>
  isSecureContext && matchMedia("(pointer: coarse)").matches && (!isInstalled() || mayAskForPush()) &&
  // On iOS, the installed app has a storage of its own, and is the first place where push can be offered.
  countVisit() >= (isInstalled() ? 1 : 3)

const Card = ({ onClose }: { readonly onClose: () => void }): ReactNode => {
  const words = useWords()
  const texts = useTexts("push", push)
  const api = useApi()
  const { token } = useMe()!
  const [offersPush, setOffersPush] = useState(mayAskForPush)
  useEffect(markOffered, [])
  const turnOn = async (): Promise<void> => {
    const choices = await Subscription.turnOn(token, api)
    say(choices === null ? texts.blocked : texts.offer.isOn)
    setOffersPush(false)
    if (isInstalled()) onClose()
  }
  const title = isInstalled() ? texts.title : texts.offer.title
  const steps = "standalone" in navigator ? texts.offer.onIos : texts.offer.elsewhere
  return (
    <section className="install-offer" aria-label={title}>
      <h2>{title}</h2>
      <p>{isInstalled() ? texts.hint : steps}</p>
      <p className="install-answers">
        {offersPush && (
          <button
            type="button"
            className="button button-accent"
            onClick={() => void turnOn().catch(() => say(texts.failed))}
          >
            {texts.here}
          </button>
        )}
        <button type="button" className="button" onClick={onClose}>{words.close}</button>
      </p>
    </section>
  )
}

export const InstallOffer = ({ isOnHome }: { readonly isOnHome: boolean }): ReactNode => {
  const [isOpen, setOpen] = useState(isDue)
  return isOpen && isOnHome && <Card onClose={() => setOpen(false)} />
}
