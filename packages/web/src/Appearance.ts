/**
 * How the app looks in this browser. Unless somebody chooses, it follows the system. Attributes of the page's root have
 * the choices, and `tokens.css` applies them; `boot.ts` sets them before the first paint.
 */
import { isServer } from "./Platform.ts"
import { motionKey, textSizeKey, themeKey } from "./StorageKeys.ts"

/** Every picture on a page asks, so the answer is kept. */
let isStill: boolean | undefined

const keys = { theme: themeKey, size: textSizeKey, motion: motionKey } as const

export const themes = ["light", "dark"] as const
export const textSizes = ["small", "large", "larger"] as const

interface Choices {
  readonly theme: (typeof themes)[number]
  readonly size: (typeof textSizes)[number]
  readonly motion: "less"
}

export const chosen = <Name extends keyof Choices>(name: Name): Choices[Name] | undefined =>
  (localStorage.getItem(keys[name]) as Choices[Name] | null) ?? undefined

/** Applies a choice and remembers it. Undefined follows the system again. */
export const choose = <Name extends keyof Choices>(name: Name, value: Choices[Name] | undefined): void => {
  isStill = undefined
  if (value === undefined) {
    localStorage.removeItem(keys[name])
    delete document.documentElement.dataset[name]
  } else {
    localStorage.setItem(keys[name], value)
    document.documentElement.dataset[name] = value
  }
}

/**
 * Whether pictures must not move by themselves. The server does not know it, so its pages contain the pictures as they
 * are.
 */
export const wantsStillPictures = (): boolean =>
  isStill ??= !isServer && (chosen("motion") === "less" || matchMedia("(prefers-reduced-motion: reduce)").matches)
