/** Where the draft of a chat is stored. */
import type { Account } from "../api/Api.ts"
import { keyOf, load, save } from "../write/drafts/StoredDrafts.ts"

export const draftKeyOf = (me: string, people: ReadonlyArray<Pick<Account, "id">>): string =>
  keyOf(me, `chat=${people.map(({ id }) => id).toSorted().join(",")}`)

/** 0.11 stored the draft under the names of the people, as in `to=ada,sam`. This moves it to `key`, if that is free. */
export const adoptNamedDraft = (me: string, names: string, key: string): void => {
  const named = keyOf(me, `to=${names}`)
  const saved = load(localStorage, named)
  if (saved === undefined || load(localStorage, key) !== undefined) return
  if (save(localStorage, key, saved)) localStorage.removeItem(named)
}
