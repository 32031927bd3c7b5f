/** Lets commands take an app's own ids (`References.ts` in `domain`). A command has no key, so it tries all apps. */
import * as Apps from "@rookery/domain/apps/Apps"
import * as References from "@rookery/domain/apps/References"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { AppStore } from "@rookery/store/apps/AppStore"
import { Effect } from "effect"
import { AdminError } from "./AdminError.ts"

export const isReference = (text: string): boolean => text.startsWith(References.prefix)

const only = <A>(reference: string, found: ReadonlyArray<A>, missing: string): Effect.Effect<A, AdminError> =>
  found.length === 1 ? Effect.succeed(found[0]!) : new AdminError({
    message: found.length === 0
      ? missing
      : `several apps use ${reference}: give the username, or Rookery's id of the post`
  })

/** Finds the account of `ext:ACCOUNT`. */
export const accountOf = Effect.fnUntraced(function*(reference: string) {
  const apps = yield* AppStore.make
  const ids = [reference.slice(References.prefix.length)].filter(Apps.isExternalId)
  const byApp = yield* Effect.forEach(yield* apps.all, ({ id }) => apps.accountsOf(id, ids))
  const found = byApp.flatMap((accounts) => [...accounts.values()].flatMap((id) => id ?? []))
  return yield* only(reference, found, `no app has the user ${reference}`)
})

/** Finds the post of `ext:AUTHOR:POST`. In `ext::POST`, the author is `self`. */
export const postOf = Effect.fnUntraced(function*(reference: string, self?: AccountId) {
  const wanted = References.parsePost(reference)
  if (wanted === undefined) return yield* new AdminError({ message: `${reference} is not of the form ext:AUTHOR:POST` })
  const apps = yield* AppStore.make
  const inApp = Effect.fnUntraced(function*({ id }: { readonly id: bigint }) {
    const author = wanted.author || (self && (yield* apps.externalIdsOf(id, [self])).get(self))
    return typeof author !== "string" ? [] : yield* apps.postsOf(id, [{ ...wanted, author }], 1)
  })
  const found = (yield* Effect.forEach(yield* apps.all, inApp)).flat().map(({ id }) => id)
  return yield* only(
    reference,
    found,
    `no app has the post ${reference}. If its author is in another cell, run the command in that cell. If its author is deleted, give Rookery's id`
  )
})

/** Finds an account or a post, also a deleted one. An account's id may have colons too, and comes first. */
export const accountOrPostOf = Effect.fnUntraced(function*(reference: string) {
  const apps = yield* AppStore.make
  const accounts = yield* apps.everAccountsOf(reference.slice(References.prefix.length))
  if (accounts.length === 0 && References.parsePost(reference) !== undefined) return yield* postOf(reference)
  const account = yield* only(reference, accounts, `no app has the user ${reference}`)
  return account ??
    (yield* new AdminError({
      message: `${reference} was deleted before every datacenter ran version 0.12: give its id or @name instead`
    }))
})
