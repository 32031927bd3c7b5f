/** Compares the names in a text with the accounts that its request or its post refers to by id. */
import * as CurrentNames from "@rookery/domain/accounts/CurrentNames"
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Post } from "@rookery/domain/posts/Post"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { hostOf } from "../../../http/Addresses.ts"
import type { Hydrated } from "../../../read/Hydration.ts"

/** Whether one of the names, which are in lower case, leads to the account. */
export const includes = (
  { accounts }: Pick<Deps, "accounts">,
  names: ReadonlyArray<string>,
  { id, username }: Pick<AccountRow, "id" | "username">
): Effect.Effect<boolean, StoreError> =>
  names.length === 0 || names.includes(username.toLowerCase())
    ? Effect.succeed(names.length > 0)
    : Effect.map(accounts.mentioned(names, []), (people) => people.some((one) => one.id === id))

/** The people who take part in a post that is answered or quoted. */
export const of = (item: Hydrated | undefined): ReadonlyArray<bigint> =>
  item === undefined ? [] : [item.author.row.id, ...item.rendered.mentioned]

/**
 * An app that has loaded a conversation before a rename addresses the person by a former name. If that name leads nowhere,
 * a private post would silently miss them. So this replaces such names of the `meant` accounts by their current ones.
 */
export const withCurrentNames = Effect.fnUntraced(function*(
  { accounts, settings }: Pick<Deps, "accounts" | "settings">,
  source: PostText.Source,
  meant: ReadonlyArray<unknown>
): Effect.fn.Return<string, StoreError> {
  const host = hostOf(settings.publicUrl)
  const names = meant.length === 0 ? [] : PostText.namesOf(source, host)
  const former = (names.length === 0 ? [] : yield* accounts.withoutRedirect(names)).filter(({ id }) =>
    meant.includes(id)
  )
  if (former.length === 0) return source.text
  return CurrentNames.inText(source, former, yield* accounts.currentNames(former.map(({ id }) => id)), host)
})

/** A post stores one name for each recipient. An edit that keeps only another of their names keeps the recipient too. */
export const namesAfterEdit = Effect.fnUntraced(function*(
  { accounts, settings }: Pick<Deps, "accounts" | "settings">,
  edit: PostText.Source,
  before: Post
): Effect.fn.Return<ReadonlyArray<string>, StoreError> {
  const host = hostOf(settings.publicUrl)
  const names = PostText.namesAfterEdit(edit, host, before)
  const plain = PostText.namesOf(edit, host).filter((name) => !names.includes(name))
  const people = plain.length === 0 ? [] : yield* accounts.mentioned(plain, [])
  const kept = people.filter(({ id }) => before.mentions.some((one) => one.id === id))
  return [...names, ...kept.map(({ username }) => username.toLowerCase())]
})
