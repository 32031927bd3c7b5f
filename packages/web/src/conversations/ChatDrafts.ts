/** Where the draft of a chat is stored. */
import type { Account } from "../api/Api.ts"
import { keyOf, load, save } from "../write/drafts/StoredDrafts.ts"
import { pathOfChat } from "./Chats.ts"
import { namesAfterMove } from "./People.ts"

export const draftKeyOf = (me: string, people: ReadonlyArray<Pick<Account, "id">>): string =>
  keyOf(me, `chat=${people.map(({ id }) => id).filter((id) => id !== me).toSorted().join(",")}`)

/** Moves a draft, unless there is one at `to`. */
const moveDraft = (from: string, to: string): void => {
  const saved = load(localStorage, from)
  if (saved === undefined || load(localStorage, to) !== undefined) return
  if (save(localStorage, to, saved)) localStorage.removeItem(from)
}

/** 0.11 stored the draft under the names of the people, as in `to=ada,sam`. */
export const adoptNamedDraft = (me: string, names: string, key: string): void =>
  moveDraft(keyOf(me, `to=${names}`), key)

/** A link can name any ids, so the draft follows only former accounts that point to `people`. */
export const adoptDraftAfterMove = (
  me: string,
  former: ReadonlyArray<Account>,
  people: ReadonlyArray<Account>
): void => {
  if (pathOfChat(namesAfterMove(former)) === pathOfChat(people)) {
    moveDraft(draftKeyOf(me, former), draftKeyOf(me, people))
  }
}
