/** Checks whom a direct post would reach, before anything of its thread is sent. */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Account, Api } from "../api/Api.ts"
import { recipientsIn, withoutMentions } from "../conversations/Recipients.ts"
import type { Draft } from "./drafts/Draft.ts"
import { isBlank, partsOf, withParts } from "./drafts/ThreadParts.ts"

export interface Question {
  /** The people whom the draft mentions, and whom its author has not confirmed. */
  readonly accounts: ReadonlyArray<Account>
  /** Whether each post would reach somebody without them. */
  readonly mayLeaveOut: boolean
}

/** Whether the text names an earlier recipient of the post. A lookup leaves out a suspended one. */
const keepsRecipient = async (api: Api, post: string, names: ReadonlyArray<string>): Promise<boolean> =>
  (await api.v1.statuses.$select(post).fetch()).mentions.some(({ acct }) => names.includes(acct.toLowerCase()))

/**
 * Returns what stands in the way of sending, if anything. `me` is the id of the author, `host` this server, and `edited`
 * the id of the post that the draft changes.
 */
export const checkRecipients = async (
  api: Api,
  draft: Draft,
  me: string,
  host: string,
  edited?: string
): Promise<Question | "nobody" | undefined> => {
  if (draft.visibility !== "direct") return undefined
  const written = partsOf(draft).filter((part) => !isBlank(part))
  const namesIn = (text: string): string =>
    PostText.namesOf({ text, format: draft.format }, host).map((name) => `@${name}`).join(" ")
  const reached = await Promise.all(written.map(({ text }) => recipientsIn(api, namesIn(text), me, host)))
  if (reached.some((people) => people.length === 0)) {
    if (edited === undefined || !(await keepsRecipient(api, edited, PostText.namesOf(draft, host)))) return "nobody"
  }
  const isConfirmed = ({ id }: Account): boolean => draft.recipients?.includes(id) === true
  const accounts = [...new Map(reached.flat().filter((one) => !isConfirmed(one)).map((one) => [one.id, one])).values()]
  return accounts.length === 0
    ? undefined
    : { accounts, mayLeaveOut: reached.every((people) => people.some(isConfirmed)) }
}

export const including = (draft: Draft, accounts: ReadonlyArray<Account>): Draft => ({
  ...draft,
  recipients: [...draft.recipients ?? [], ...accounts.map(({ id }) => id)]
})

export const leavingOut = (draft: Draft, accounts: ReadonlyArray<Account>, host: string): Draft =>
  withParts(draft, partsOf(draft).map((part) => ({ ...part, text: withoutMentions(part.text, accounts, host) })))
