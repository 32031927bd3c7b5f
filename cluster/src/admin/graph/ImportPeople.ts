/** Finds or creates the accounts of an import. */
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { withoutWebhooks } from "@rookery/store/webhooks/Silence"
import { Effect, identity } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { AdminError } from "../AdminError.ts"

type Creation = Effect.Effect<
  ReadonlyArray<BulkImport.ImportedAccount>,
  AdminError | StoreError | SqlError.SqlError,
  SqlClient.SqlClient
>

/**
 * Creates accounts for new usernames, at most 10,000. Returns all accounts with these names, in any order. `around` can
 * add writes to the statement that creates them.
 */
export type ImportAccounts = (
  accounts: ReadonlyArray<BulkImport.ImportAccount>,
  around?: (create: Creation) => Creation
) => Creation

const unannounced = (create: Creation): Creation => SqlClient.SqlClient.use((sql) => withoutWebhooks(sql, create))

export interface People {
  readonly ids: IdSource["Service"]
  readonly directory: ShardDirectory.ShardDirectory
  readonly importAccounts: ImportAccounts
}

export const make = Effect.fnUntraced(function*(importAccounts: ImportAccounts) {
  return { ids: yield* IdSource, directory: yield* ShardDirectory.make, importAccounts } satisfies People
})

/** Usernames listed in one message. */
const NAMED = 5

export const some = (names: ReadonlyArray<string>): string =>
  names.slice(0, NAMED).join(", ") + (names.length > NAMED ? ` and ${names.length - NAMED} more` : "")

export const STAYS = "everything imported so far is kept; run the same command again to continue"

const OTHER_NAMES = "give the imported accounts other names with --prefix"

const obstacles = {
  person: (names: string) =>
    `${names}: these accounts belong to people or are locked, and an import never changes those; ${OTHER_NAMES}`,
  remote: (names: string) =>
    `accounts of other datacenters are named ${names}: import the graph there, or ${OTHER_NAMES}`,
  deleted: (names: string) =>
    `${names}: these are names of deleted accounts; free them ("rookery accounts free-name") or ${OTHER_NAMES}`
}

/** Usernames in one statement. */
const BATCH = 10_000

/** Fails if an import must not use some of these usernames. `outcome` ends the message. */
export const requireUsable = Effect.fnUntraced(function*(usernames: ReadonlyArray<string>, outcome: string) {
  const found: Array<BulkImport.UnusableName> = []
  for (let at = 0; at < usernames.length; at += BATCH) {
    found.push(...yield* BulkImport.unusableNames(usernames.slice(at, at + BATCH)))
  }
  if (found.length === 0) return
  const problems = [...Map.groupBy(found, ({ reason }) => reason)].map(([reason, names]) =>
    obstacles[reason](some(names.map(({ username }) => username)))
  )
  return yield* new AdminError({ message: `${problems.join("\n")}; ${outcome}` })
})

/** Creates accounts of a single datacenter. */
export const importHere: ImportAccounts = (accounts, around = identity) =>
  Effect.gen(function*() {
    const made = yield* around(BulkImport.importAccounts(accounts))
    if (made.length === accounts.length) return made
    const named = new Set(made.map(({ username }) => username.toLowerCase()))
    const names = accounts.map(({ username }) => username).filter((username) => !named.has(username.toLowerCase()))
    return yield* new AdminError({ message: `${obstacles.deleted(some(names))}; ${STAYS}` })
  })

const mint = ({ directory, ids }: People, usernames: ReadonlyArray<string>) =>
  Effect.map(ids.mintAccounts(usernames.length), (minted) =>
    usernames.map((username, i): BulkImport.ImportAccount => ({
      id: minted[i]!,
      shard: directory.shardOf(`${minted[i]!}`),
      username
    })))

/** Returns the accounts with these usernames, in any order. Takes at most 10,000 different names. */
export const resolve = (people: People, usernames: ReadonlyArray<string>) =>
  Effect.gen(function*() {
    const known = yield* BulkImport.accountsNamed(usernames)
    const standing = new Set(known.map(({ username }) => username.toLowerCase()))
    const fresh = usernames.filter((username) => !standing.has(username.toLowerCase()))
    const made = fresh.length === 0 ? [] : yield* people.importAccounts(yield* mint(people, fresh), unannounced)
    // This comes last, since somebody may sign up with one of the names until the account exists.
    yield* requireUsable(usernames, STAYS)
    return [...known, ...made]
  })
