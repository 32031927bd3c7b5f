/** `timelines/place` for programs that were written against a release. */
import type { Api } from "../src/api/Api.ts"
import { sendMarker, storePlace } from "../src/timelines/Place.ts"

export * from "../src/timelines/Place.ts"

const saveMillis = 3_000

/** @public Sends a marker 3 s after a change of the place, or when the reader leaves the tab. */
export const makeNote = (api: Api, account: string) => {
  let latest = ""
  let timer: ReturnType<typeof setTimeout> | undefined
  const save = (): void => {
    clearTimeout(timer)
    timer = undefined
    document.removeEventListener("visibilitychange", save)
    // If this fails, the next scroll sends a marker again.
    sendMarker(api, account, () => {})
  }
  return (post: string): void => {
    storePlace(account, post)
    if (post === latest) return
    latest = post
    timer ??= setTimeout(save, saveMillis)
    document.addEventListener("visibilitychange", save)
  }
}
