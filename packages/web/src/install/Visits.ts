/** The days on which this browser has opened the app, until it has shown the offer to install the app. */
import { visitsKey } from "../StorageKeys.ts"

const offered = "offered"
const daysMax = 7

/** Records today, and returns the number of days. Returns 0 after the offer. */
export const countVisit = (): number => {
  const saved = localStorage.getItem(visitsKey)
  if (saved === offered) return 0
  const days = [...new Set(saved?.split(",")).add(new Date().toDateString())].slice(-daysMax)
  try {
    localStorage.setItem(visitsKey, days.join())
    return days.length
  } catch {
    // A full storage could not remember the offer either.
    return 0
  }
}

export const markOffered = (): void => localStorage.setItem(visitsKey, offered)
