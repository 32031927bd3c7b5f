/**
 * A restore over a database of the same server keeps the later changes that protect people. They are copied before the
 * database is dropped, and applied in the same transaction. So no crash can leave a restored database without them.
 */
import { Cause, Clock, Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { schemaOf } from "../../db/Migrate.ts"
import { hasData } from "../Load.ts"
import * as Access from "./Access.ts"
import * as Copies from "./Copies.ts"
import * as Deletions from "./Deletions.ts"
import * as History from "./History.ts"
import * as Relations from "./Relations.ts"
import * as Staff from "./Staff.ts"
import { deleteGone } from "./Steps.ts"

/** The database that a restore would replace is damaged, or cannot be migrated. */
export class Unreadable extends Schema.TaggedError<Unreadable>()("Unreadable", { cause: Schema.Defect() }) {}

/**
 * Returns how many changes of each kind it has kept. Unless the replaced database `isNewer`, it applies only the
 * changes that have a time, and those only if that is after the backup.
 */
const apply = Effect.fnUntraced(function*(backupAt: number, isNewer: boolean) {
  const sql = yield* SqlClient.SqlClient
  // A change that commits while a backup begins has an earlier time than the backup, and is not in it.
  const since = new Date(isNewer ? 0 : backupAt)
  const ifNewer = <E, R>(step: Effect.Effect<number, E, R>) => isNewer ? step : Effect.succeed(0)

  // Roles come first, since triggers find a new owner for a group whose owner leaves, or is suspended or deleted.
  const roles = (yield* ifNewer(Staff.serverRoles(sql))) + (yield* ifNewer(Staff.groupRoles(sql)))
  const blocks = yield* Relations.blocks(sql, since, "people")
  const bans = yield* Relations.blocks(sql, since, "groups")
  yield* Relations.enforceBlocks(sql)
  yield* Relations.groupRemovals(sql, since)
  const counts = {
    roles,
    blocks,
    bans,
    follows: yield* Relations.endedFollows(sql, since, "people"),
    memberships: yield* Relations.endedFollows(sql, since, "groups"),
    mutes: yield* Relations.mutes(sql, since),
    locks: yield* ifNewer(Relations.locks(sql)),
    logins: (yield* Access.revokedTokens(sql, since)) + (yield* ifNewer(Access.deletedLogins(sql))),
    keys: yield* ifNewer(deleteGone(sql, "app_keys", "id")),
    webhooks: yield* ifNewer(Access.webhooks(sql)),
    invitations: (yield* ifNewer(Access.invitations(sql))) + (yield* ifNewer(Relations.groupInvitations(sql))),
    usernames: yield* ifNewer(Access.usernames(sql)),
    passwords: yield* ifNewer(Access.passwords(sql)),
    addresses: yield* ifNewer(Access.addresses(sql)),
    loginMethods: yield* ifNewer(Access.loginMethods(sql)),
    signUpBlocks: yield* ifNewer(Staff.signUpBlocks),
    accounts: yield* Deletions.accounts(sql, since),
    sanctions: yield* Staff.sanctions(sql, since),
    posts: yield* Deletions.posts(sql, since),
    pictures: yield* ifNewer(Deletions.pictures(sql)),
    scheduledPosts: yield* ifNewer(Deletions.scheduledPosts(sql))
  }
  // Receivers got these events the first time. `now()` is the start of this transaction.
  yield* sql`DELETE FROM webhook_deliveries WHERE queued_at = now()`
  return counts
})

export type Counts = Effect.Success<ReturnType<typeof apply>>

export interface Kept {
  /** Whether the replaced database knew the passwords, keys and roles of the backup's time. */
  readonly isNewer: boolean
  readonly counts: Counts
}

/** Returns undefined for a database without accounts. */
const copy = Effect.fnUntraced(
  function*(backupAt: number) {
    if ((yield* schemaOf) === undefined || !(yield* hasData)) return undefined
    yield* Copies.make
    return yield* History.read("replaced", backupAt)
  },
  Effect.catchCauseIf(
    (cause) => !Cause.hasInterrupts(cause),
    (cause) => Effect.fail(new Unreadable({ cause: Cause.squash(cause) }))
  )
)

export interface Options {
  /** The time of the backup, in milliseconds since 1970. */
  readonly backupAt: number
  /** Keeps nothing. */
  readonly isExact: boolean
}

/**
 * Runs `load`, which replaces the database. Call it in a transaction. `kept` is undefined for an exact restore, and if
 * the database was empty or of another server.
 */
export const keepAcross = Effect.fnUntraced(
  function*<A, E, R>(load: Effect.Effect<A, E, R>, { backupAt, isExact }: Options) {
    const replaced = isExact ? undefined : yield* copy(backupAt)
    const result = yield* load
    const backup = yield* History.read("backup", backupAt)
    let kept: Kept | undefined
    if (replaced !== undefined && (yield* History.isSameServer)) {
      const isNewer = History.isNewer(replaced, backup, backupAt)
      if (replaced.restoredAt !== backup.restoredAt) yield* Copies.addUnknownGrants
      kept = { isNewer, counts: yield* apply(backupAt, isNewer) }
    }
    yield* History.recordKeptUntil(kept?.isNewer === true ? yield* Clock.currentTimeMillis : backupAt)
    return { result, kept }
  }
)
