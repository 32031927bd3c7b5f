/** Drafts in `unsent/Stored.ts`. Each account has one for new posts, and one for each chat, reply and edit. */
import * as Stored from "../../unsent/Stored.ts"
import type { Draft } from "./Draft.ts"

/** Attempts to send a draft that got no answer. They share one key, and the server makes one post for each key. */
export interface Attempt {
  readonly key: string
  /** The local time for which one of them may have scheduled the post. */
  readonly scheduledAt?: string | undefined
}

export interface Saved extends Stored.Entry {
  readonly draft: Draft
  /** The post that the draft edits, as it was. This tells what the author has changed. */
  readonly original?: Draft | undefined
  /** Messages of a chat that have left the input line, and that the server has not accepted yet. */
  readonly waiting?: ReadonlyArray<Draft> | undefined
  /** Whether the draft is a message that has failed, and so comes before `waiting`. */
  readonly isReturned?: boolean | undefined
  /** In a chat, it belongs to the first message that is not sent. */
  readonly attempt?: Attempt | undefined
}

/** `target` is the query of the page that the draft belongs to, such as `reply=123`. It is empty for a new post. */
export const keyOf = (account: string, target: string): string => Stored.keyOf("draft", account, target)

export const load = Stored.load<Saved>

export const save: (store: Stored.Store, key: string, saved: Saved) => boolean = Stored.save

/** Returns the drafts of an account with their targets, newest first. */
export const list = (store: Stored.Store, account: string): ReadonlyArray<Saved & { readonly target: string }> => {
  const start = keyOf(account, "")
  return Stored.all<Saved>(store, start).map(({ key, ...saved }) => ({ ...saved, target: key.slice(start.length) }))
}
