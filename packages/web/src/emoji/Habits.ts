/** The skin tone and the emoji that somebody used last. They stay in this browser. */
import { type Tone, tones } from "./Emoji.ts"

export interface Habits {
  readonly tone: Tone
  /** Without skin tones, the newest first. */
  readonly recent: ReadonlyArray<string>
}

const key = "rookery-emoji"
const recentMax = 32

export const loadHabits = (store: Pick<Storage, "getItem">): Habits => {
  try {
    const { recent, tone } = JSON.parse(store.getItem(key) ?? "{}") as Partial<Habits>
    return { tone: tones.find((one) => one === tone) ?? "none", recent: Array.isArray(recent) ? recent : [] }
  } catch {
    return { tone: "none", recent: [] }
  }
}

export const saveHabits = (store: Pick<Storage, "setItem">, habits: Habits): void => {
  try {
    store.setItem(key, JSON.stringify(habits))
  } catch {
    // A full storage must not keep the emoji out of the text.
  }
}

export const withUsed = (habits: Habits, text: string): Habits => ({
  ...habits,
  recent: [...new Set([text, ...habits.recent])].slice(0, recentMax)
})
