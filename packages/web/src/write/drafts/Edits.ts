/** Continues the edit of a post that may have been changed elsewhere since, as by "Change time" or in another app. */
import type { Draft } from "./Draft.ts"
import type { Saved } from "./StoredDrafts.ts"

/** Links to pictures expire, so they differ between two reads of the same post. */
const textOf = (value: unknown): string => JSON.stringify(value, (key, one: unknown) => key === "url" ? 0 : one)

/** Returns the names of the fields in which two drafts differ. */
export const differences = (one: Draft, other: Draft): ReadonlyArray<keyof Draft> =>
  (Object.keys({ ...one, ...other }) as Array<keyof Draft>).filter((key) => textOf(one[key]) !== textOf(other[key]))

/** Applies only what the author has changed to `current`. `isOutdated` if that replaces another change. */
export const continued = (saved: Saved, current: Draft): { readonly draft: Draft; readonly isOutdated: boolean } => {
  // Drafts of 0.11 lack the original. They keep all their content, but must not move a scheduled post.
  const { draft, original = { ...current, scheduledAt: draft.scheduledAt } } = saved
  const own = differences(draft, original)
  const [elsewhere, replaced] = [differences(original, current), differences(draft, current)]
  return {
    draft: { ...current, ...Object.fromEntries(own.map((key) => [key, draft[key]])) },
    isOutdated: own.some((key) => elsewhere.includes(key) && replaced.includes(key))
  }
}
