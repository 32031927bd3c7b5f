/** Shows a number on the icon of the installed app. */
import type { Badge } from "./WorkerBadge.ts"

export const showBadge = (badge: Badge): void => {
  if (!("setAppBadge" in navigator)) return
  // iOS refuses a badge until notifications are allowed.
  navigator.setAppBadge(badge.count).catch(() => {})
  if ("serviceWorker" in navigator) navigator.serviceWorker.controller?.postMessage({ badge }, [])
}
