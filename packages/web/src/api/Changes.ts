/** Ways to name the data that a write or a live event makes stale. */
import type { QueryKey } from "@tanstack/react-query"

/** Names the stale queries by the beginnings of their keys. */
export type Change = { readonly only: ReadonlyArray<QueryKey> } | { readonly allBut: ReadonlyArray<QueryKey> }

export const only = (...keys: ReadonlyArray<QueryKey>): Change => ({ only: keys })

export const everything: Change = { allBut: [] }

/** No query has this key. It stands for the text, the counts and the visibility of all loaded posts. */
export const postContents = ["post contents"]

export const timelines = (...kinds: ReadonlyArray<string>): ReadonlyArray<QueryKey> =>
  kinds.map((kind) => ["posts", { kind }])

export const conversations = ["notifications", "conversations"]
export const chats = ["posts", "messages"]

/** What a member's actions do not change, or only after minutes. */
const serverWide = [["instance"], ["trends"], ["other-accounts"]]

export const personalBut = (...keys: ReadonlyArray<QueryKey>): Change => ({ allBut: [...serverWide, ...keys] })
