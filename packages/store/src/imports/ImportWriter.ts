/** Writes the batches of an app's import to this database. Each is one transaction, and skips what the app has already. */
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { randomInt } from "node:crypto"
import * as AppAccounts from "../apps/AppAccounts.ts"
import * as CacheChanges from "../cache/CacheChanges.ts"
import { int4s, type Sql } from "../db/Statement.ts"
import * as BulkImport from "../graph/BulkImport.ts"
import { type AccountMachines, machineForNewAccount, machineOfAccount } from "../ids/IdSource.ts"
import type { StoreError } from "../StoreError.ts"
import { withoutWebhooks } from "../webhooks/Silence.ts"
import * as ImportGroups from "./ImportGroups.ts"
import * as ImportHiding from "./ImportHiding.ts"
import * as ImportLikes from "./ImportLikes.ts"
import * as ImportPictures from "./ImportPictures.ts"
import * as ImportPosts from "./ImportPosts.ts"
import * as ImportReposts from "./ImportReposts.ts"
import * as ImportWrites from "./ImportWrites.ts"

/** Lines in one transaction. New posts of their authors wait for it. */
export const batchSize = 1_000

export interface Person extends Omit<ImportWrites.NewPerson, "account"> {
  readonly username: string
  /** In milliseconds since 1970. */
  readonly at: number
}

export type Write<A, E> = Effect.Effect<A, E | SqlError.SqlError | StoreError, SqlClient.SqlClient>

/** The functions return how many rows were new. */
export interface Writer<E> {
  readonly people: (people: ReadonlyArray<Person>) => Write<number, E>
  readonly groups: (groups: ReadonlyArray<ImportGroups.EarlierGroup>) => Write<number, E>
  readonly profilePictures: (pictures: ReadonlyArray<ImportPictures.OfProfile>) => Write<number, E>
  readonly follows: (edges: ReadonlyArray<BulkImport.ImportEdge>) => Write<ImportWrites.Limited, E>
  readonly feedFollows: (follows: ReadonlyArray<ImportWrites.FeedFollow>) => Write<ImportWrites.Limited, E>
  /** The caller must index `ids`. */
  readonly posts: (
    posts: ReadonlyArray<ImportPosts.EarlierPost>
  ) => Write<{ readonly count: number; readonly ids: ReadonlyArray<PostId> }, E>
  /** Returns these posts, and perhaps those of other authors with the same ids. */
  readonly find: (references: ReadonlyArray<ImportPosts.Reference>) => Write<ReadonlyArray<ImportPosts.Found>, E>
  readonly likes: (likes: ReadonlyArray<ImportLikes.EarlierLike>) => Write<ImportWrites.Limited, E>
  readonly reposts: (reposts: ReadonlyArray<ImportReposts.EarlierRepost>) => Write<ImportWrites.Limited, E>
  readonly blocksAndMutes: (all: ReadonlyArray<ImportHiding.Hiding>) => Write<ImportWrites.Limited, E>
  /** Makes the timelines with posts of these authors load again. */
  readonly refresh: (authors: ReadonlyArray<AccountId>) => Write<void, E>
}

/** Port: the cells of the site, for an import in one of them. */
export interface Site<E> {
  /** The number of cells over which the app's new people are spread. */
  readonly cells: number
  /** Returns a writer that gives each row to the cell that owns it. */
  readonly around: (here: Writer<E>) => Writer<E>
  /** Returns the posts of other cells with these ids of the app. */
  readonly postsElsewhere: (externalIds: ReadonlyArray<string>) => Write<ReadonlyArray<ImportPosts.Found>, E>
  /** Waits until every cell knows the app and these people. */
  readonly awaitPeople: (externalIds: ReadonlyArray<string>) => Write<void, E>
  /** Waits until every cell knows these groups. */
  readonly awaitGroups: (groups: ReadonlyArray<AccountId>) => Write<void, E>
}

type Creation<E> = Write<ReadonlyArray<BulkImport.ImportedAccount>, E>

/** The machine numbers of this process, and of this datacenter's accounts. */
export interface Machines {
  readonly machine: number
  readonly accountMachines: AccountMachines
}

export interface Needs<E> {
  readonly app: ImportWrites.ImportingApp
  /** `formerOwner` must find none for them. */
  readonly machines: Machines
  readonly shardOf: (id: string) => number
  /** `around` adds writes to the transaction that creates the accounts. */
  readonly createAccounts: (
    accounts: ReadonlyArray<BulkImport.ImportAccount>,
    around: (create: Creation<E>) => Creation<E>
  ) => Write<unknown, E>
  readonly namesTaken: (usernames: ReadonlyArray<string>) => E
  readonly uploads: ImportPictures.Uploads<E | StoreError>
}

/** Imported ids have past times. Returns the name of the other datacenter that had one of the numbers then. */
export const formerOwner = (
  sql: SqlClient.SqlClient,
  { accountMachines, machine }: Machines
): Sql<string | undefined> =>
  Effect.map(
    sql<{ name: string }>`
      SELECT name FROM gossip_datacenters WHERE NOT own
        AND number IN (SELECT home_of(id_at(0, m)) FROM unnest(${int4s([machine, ...accountMachines.numbers])}) m)`,
    ([other]) => other?.name
  )

export const make = <E>(sql: SqlClient.SqlClient, needs: Needs<E>): Writer<E> => {
  const { app, createAccounts, machines: { accountMachines, machine }, namesTaken, shardOf, uploads } = needs
  // Servers use few sequences of a millisecond, and other imports begin elsewhere, so few of the proposed ids are taken.
  const first = randomInt(1_024, 3_072)
  const onMachineOf = (past: (millis: number) => bigint): ImportWrites.Propose => (millis, account, above) => {
    const wanted = account === undefined
      ? machineForNewAccount(accountMachines)
      : machineOfAccount(accountMachines, account)
    const idAt = (time: number): bigint => Snowflake.withMachine(past(time), wanted ?? machine)
    const id = idAt(millis)
    return above === undefined || id > above ? id : idAt(PastIds.after(above))
  }
  const propose = onMachineOf(PastIds.make(machine, first))
  const proposeUnordered = onMachineOf(PastIds.makeUnordered(machine, first))

  /** Runs writes in a transaction, together with the progress that servers watch. */
  const commit = <A>(writes: Write<A, never>, countOf: (written: A) => number) => {
    const key = `app ${app.id}`
    const advance = Effect.flatMap(
      BulkImport.importProgress(key),
      (done) => BulkImport.saveImportProgress(key, { nextLine: (done?.nextLine ?? 0) + 1, finished: false })
    )
    return withoutWebhooks(sql, Effect.tap(writes, (written) => countOf(written) > 0 ? advance : Effect.void))
  }

  /** Creates the accounts of people or groups. `adopt` runs in the same transaction. */
  const create = Effect.fnUntraced(function*<A extends Pick<Person, "at" | "username">>(
    fresh: ReadonlyArray<A>,
    adopt: (accounts: ReadonlyArray<A & { readonly account: AccountId }>) => Sql<unknown>
  ) {
    if (fresh.length === 0) return 0
    const ids = yield* ImportWrites.freeIds(sql, fresh, ({ at }) => proposeUnordered(at))
    const accounts = fresh.map((one, i) => {
      const id = AccountId.make(ids[i]!)
      return { ...one, id, account: id, shard: shardOf(`${id}`) }
    })
    const finish = (made: ReadonlyArray<BulkImport.ImportedAccount>): Write<unknown, E> => {
      const ours = new Set(made.map(({ id }) => id))
      const lost = accounts.filter(({ id }) => !ours.has(id)).map(({ username }) => username)
      if (lost.length > 0) return Effect.fail(namesTaken(lost))
      return Effect.tap(adopt(accounts), CacheChanges.logUsernames(sql, [...ours]))
    }
    yield* createAccounts(accounts, (insert) => withoutWebhooks(sql, Effect.tap(insert, finish)))
    return accounts.length
  })

  return {
    people: Effect.fnUntraced(function*(people) {
      const known = yield* AppAccounts.make(sql).accountsOf(app.id, people.map(({ externalId }) => externalId))
      const fresh = people.filter(({ externalId }) => !known.has(externalId))
      return yield* create(fresh, (accounts) => ImportWrites.adopt(sql, app, accounts))
    }),
    groups: Effect.fnUntraced(function*(groups) {
      return yield* create(
        yield* ImportGroups.fresh(sql, app, groups),
        Effect.forEach((group) => ImportGroups.adopt(sql, app, group.account, group))
      )
    }),
    profilePictures: (pictures) =>
      Effect.map(
        Effect.filter(pictures, (one) => ImportPictures.showOnProfile(sql, uploads, one), {
          concurrency: ImportPictures.atOnce
        }),
        ({ length }) => length
      ),
    follows: (edges) =>
      commit(
        Effect.gen(function*() {
          const fresh = yield* ImportWrites.undecided(sql, edges)
          const allowed = yield* ImportWrites.withinLimit(sql, fresh)
          return { count: yield* BulkImport.importEdges(allowed), tooMany: fresh.length - allowed.length }
        }),
        ({ count }) => count
      ),
    feedFollows: (follows) => commit(ImportWrites.followFeeds(sql, follows), ({ count }) => count),
    posts: (given) =>
      Effect.flatMap(
        ImportPosts.withPictures(sql, app, uploads, given),
        (posts) => commit(ImportPosts.write(sql, app, propose, posts), ({ count }) => count)
      ),
    find: (references) => ImportPosts.find(sql, app, references.map(({ externalId }) => externalId)),
    likes: (likes) => commit(ImportLikes.write(sql, likes), ({ count }) => count),
    reposts: (reposts) => commit(ImportReposts.write(sql, proposeUnordered, reposts), ({ count }) => count),
    blocksAndMutes: (all) => ImportHiding.write(sql, all),
    refresh: (authors) => commit(BulkImport.invalidateWindows(authors), () => authors.length)
  }
}
