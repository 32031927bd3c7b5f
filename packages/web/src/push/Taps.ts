/** Opens what a tapped push notification is about, as the account that got it. */
import { switchTo } from "../auth/Accounts.ts"
import { navigate } from "../navigation/History.ts"
import type { Tapped } from "./PushEvents.ts"

/** Call it before the document has loaded: a new window would miss its message otherwise. */
export const handleTaps = (): void => {
  if (!("serviceWorker" in navigator)) return
  navigator.serviceWorker.addEventListener("message", ({ data }: MessageEvent<Tapped>) => {
    switchTo(data.account_id)
    if (location.pathname !== data.path) navigate(data.path)
  })
}
