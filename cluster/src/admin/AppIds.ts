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
export const postOf = Effect.fnUntraced(function*(reference: string, self: AccountId) {
  const wanted = References.parsePost(reference)
  if (wanted === undefined) return yield* new AdminError({ message: `${reference} is not of the form ext:AUTHOR:POST` })
  const apps = yield* AppStore.make
  const inApp = Effect.fnUntraced(function*({ id }: { readonly id: bigint }) {
    const author = wanted.author || (yield* apps.externalIdsOf(id, [self])).get(self)
    return author === undefined ? [] : yield* apps.postsOf(id, [{ ...wanted, author }], 1)
  })
  const found = (yield* Effect.forEach(yield* apps.all, inApp)).flat().map(({ id }) => id)
  return yield* only(
    reference,
    found,
    `no app has the post ${reference}. If its author is in another cell, run the command in that cell, or give Rookery's id`
  )
})
