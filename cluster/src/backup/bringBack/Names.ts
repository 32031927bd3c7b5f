/** Turns the names that the operator has given into the ids of a selection. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { usernameKey } from "@rookery/store/accounts/AccountStore"
import * as Deletions from "@rookery/store/backup/bringBack/Deletions"
import type { Databases } from "@rookery/store/backup/bringBack/Plan"
import { isGroup } from "@rookery/store/groups/GroupSql"
import { Effect } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { findApp } from "../../admin/imports/ImportData.ts"

export interface Names {
  readonly accounts: ReadonlyArray<string>
  readonly groups: ReadonlyArray<string>
  readonly postsOf: ReadonlyArray<string>
  readonly apps: ReadonlyArray<string>
  readonly after: Date | undefined
}

const keyOf = (name: string): string => usernameKey(name.replace(/^@/, ""))

const refuse = (message: string) => Effect.fail(new AdminError({ message }))

/** Takes the name that an account had at its deletion, or in the backup. */
const deletedOf = Effect.fnUntraced(function*({ backup, present }: Databases, name: string, flag: "account" | "group") {
  const [retired] = yield* present<{ id: AccountId }>`SELECT account AS id FROM retired_usernames WHERE key = ${
    keyOf(name)
  }`
  const [saved] = yield* backup<{ id: AccountId; isGroup: boolean }>`
    SELECT id, ${backup.literal(isGroup("a.id"))} AS "isGroup" FROM accounts a
    WHERE ${retired === undefined ? backup`username_key = ${keyOf(name)}` : backup`id = ${retired.id}`}`
  if (saved === undefined) return yield* refuse(`the backup has no ${flag} named ${name}`)
  if (saved.isGroup !== (flag === "group")) {
    return yield* refuse(`${name} is no ${flag}: use --${saved.isGroup ? "group" : "account"}`)
  }
  const selection = { accounts: [saved.id], authors: [], after: undefined, takesLogged: false }
  if ((yield* Deletions.accounts(present, selection)).length > 0) return saved.id
  return yield* refuse(
    (yield* present`SELECT FROM accounts WHERE id = ${saved.id}`).length > 0
      ? `${name} is not deleted. To bring back its deleted posts, use --posts-of with --deleted-after`
      : `this server's log has no deletion of ${name}: the backup may be that of another server`
  )
})

const authorOf = Effect.fnUntraced(function*({ present }: Databases, name: string) {
  const [author] = yield* present<{ id: AccountId }>`SELECT id FROM accounts WHERE username_key = ${keyOf(name)}`
  return author?.id ?? (yield* refuse(`there is no account named ${name}. If it is deleted, use --account`))
})

const usersOf = Effect.fnUntraced(function*({ present }: Databases, name: string) {
  const app = yield* findApp(name, "import")
  const users = yield* present<{ id: AccountId }>`
    SELECT account AS id FROM app_accounts WHERE app = ${app.id} AND account IS NOT NULL`
  return users.map(({ id }) => id)
})

export const selectionOf = Effect.fnUntraced(function*(databases: Databases, names: Names) {
  const selection: Deletions.Selection = {
    accounts: [
      ...yield* Effect.forEach(names.accounts, (name) => deletedOf(databases, name, "account")),
      ...yield* Effect.forEach(names.groups, (name) => deletedOf(databases, name, "group"))
    ],
    authors: [
      ...yield* Effect.forEach(names.postsOf, (name) => authorOf(databases, name)),
      ...(yield* Effect.forEach(names.apps, (name) => usersOf(databases, name))).flat()
    ],
    after: names.after,
    takesLogged: names.after !== undefined && names.postsOf.length === 0
  }
  return selection
})
