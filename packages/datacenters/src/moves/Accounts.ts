/** The steps of a move that change the two accounts and their names. */
import * as AccountStore from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { inline } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import { kinds } from "../messages/ReplicatedChange.ts"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import { assignFreeNames } from "../postgres/ApplyAccounts.ts"
import { assignUsernames } from "../postgres/AssignUsernames.ts"
import * as References from "./References.ts"
import * as Step from "./Step.ts"

const setSuspended = (sql: SqlClient.SqlClient, { successor }: Step.Move, isSuspended: boolean) => sql`
    WITH changed AS (UPDATE accounts SET disabled_at = CASE WHEN ${isSuspended} THEN now() END WHERE id = ${successor})
    UPDATE authors SET disabled = ${isSuspended} WHERE account = ${successor}`

/** Creates the successor. It is suspended until all blocks apply to it: nobody can follow it or log in. */
export const create = Step.make(
  MoveRequests.create,
  Effect.fnUntraced(function*({ datacenters, shardOf, sql }, move) {
    const { email, former, successor, username } = move
    if (!Datacenters.isOwn(datacenters, successor)) {
      return yield* Effect.fail("the new id belongs to another datacenter")
    }
    const begun = yield* sql`
    INSERT INTO account_moves (former, successor, username) SELECT ${former}, ${successor}, ${username}
    WHERE NOT EXISTS (SELECT FROM accounts WHERE id = ${successor}) AND NOT EXISTS (SELECT FROM accounts_gone WHERE id = ${successor})
    ON CONFLICT DO NOTHING RETURNING 1`
    if (begun.length > 0) {
      // The copy of the former account gets its next name by replication.
      yield* sql`UPDATE accounts SET username_key = '#' || id WHERE id = ${former}`
      const accounts = yield* Effect.provideService(AccountStore.make, SqlClient.SqlClient, sql)
      const made = yield* accounts.create({
        id: successor,
        shard: shardOf(String(successor)),
        username,
        email,
        passwordHash: null,
        admin: false
      })
      if (typeof made === "string") return yield* Effect.fail(`another account there has this ${made}`)
      yield* setSuspended(sql, move, true)
      // Other datacenters must not see it before the suspension.
      yield* sql`DELETE FROM gossip_outbox WHERE kind = ${
        inline(kinds.Account)
      } AND key = ${successor} AND payload->'suspended' = 'false'`
    }
    return yield* Step.lockArrival(sql, move)
  })
)

/** Reserves the name for the successor while the former account still has it. So the name is never free. */
export const passUsername = Step.make(
  MoveRequests.username,
  Effect.fnUntraced(function*({ sql }, { former, successor, username }) {
    const key = AccountStore.usernameKey(username)
    const others = yield* sql`
    SELECT FROM (SELECT id FROM accounts WHERE username_key = ${key} UNION ALL SELECT account FROM username_claims WHERE key = ${key}) holder
    WHERE id NOT IN (${former}, ${successor})`
    if (others.length > 0) return yield* Effect.fail("the name belongs to another account")
    yield* assignUsernames(sql, [{ key, account: successor }])
    return {}
  })
)

/**
 * Renames the former account and ends its log-ins. Apps would go on writing to it otherwise. The name must be reserved.
 */
export const renameFormer = (context: Step.MoveContext, move: Step.Move, username: string) =>
  Step.here(
    context,
    Effect.fnUntraced(function*({ invalidations, sql }) {
      yield* sql`UPDATE accounts SET username = ${username}, username_key = ${
        AccountStore.usernameKey(username)
      }, email = NULL WHERE id = ${move.former}`
      yield* assignFreeNames(sql)
      const oauth = yield* Effect.provideService(OAuthStore.make, SqlClient.SqlClient, sql)
      yield* oauth.endLogins(move.former, { except: "" })
      invalidations.push(Step.accountsChanged(move))
    })
  )

/** Lets the person use the successor, unless they are suspended. From now on the move writes none of their data. */
export const open = Step.make(
  MoveRequests.open,
  Effect.fnUntraced(function*({ invalidations, sql }, move) {
    if ((yield* Step.lockArrival(sql, move)).isOpen) return {}
    yield* setSuspended(sql, move, move.isSuspended === true)
    yield* sql`UPDATE account_moves SET finished = true, received = '' WHERE former = ${move.former}`
    invalidations.push(Step.accountsChanged(move), Step.relationsChanged([move.successor]))
    return {}
  })
)

/**
 * Applies the sanctions in force, and the limits of a newcomer, to the successor. Call it before the successor opens, and
 * again for sanctions that were imposed meanwhile. Both tables are replicated.
 */
export const copyRestrictions = (sql: SqlClient.SqlClient, { former, successor }: Step.Move) => sql`
  WITH sanctioned AS (
    INSERT INTO sanctions (account, kind, actor, text, report, posts, rules, created_at, ends_at)
    SELECT ${successor}, kind, actor, text, report, posts, rules, created_at, ends_at FROM sanctions s
    WHERE account = ${former} AND lifted_at IS NULL AND coalesce(ends_at > now(), true) AND NOT EXISTS (
      SELECT FROM sanctions c WHERE (c.account, c.kind, c.created_at) = (${successor}::bigint, s.kind, s.created_at))
  )
  INSERT INTO sign_ups (account, approved, confirmed, username, locale, invited_by, group_only, created_at)
  SELECT ${successor}, approved, confirmed, username, locale, invited_by, group_only, created_at FROM sign_ups
  WHERE account = ${former} AND spam_protection() AND is_newcomer(account) ON CONFLICT DO NOTHING`

/**
 * Makes the former profile point to the successor, and stops new followers. Invitations and active sanctions go with
 * the person. Passkeys and single sign-on then find only the successor. The former account keeps its password, and so
 * its second factors.
 */
export const closeFormer = (context: Step.MoveContext, move: Step.Move, username: string) =>
  Step.here(
    context,
    Effect.fnUntraced(function*({ invalidations, sql }) {
      yield* sql`UPDATE invitations SET account = ${move.successor} WHERE account = ${move.former}`
      yield* sql`UPDATE login_methods SET handle = NULL WHERE account = ${move.former}`
      yield* sql`UPDATE accounts SET note = ${`Moved to @${username}`}, locked = true, discoverable = false, proven_email = NULL WHERE id = ${move.former}`
      yield* copyRestrictions(sql, move)
      yield* References.copyGroupRemovals(sql, move)
      invalidations.push(Step.accountsChanged(move))
    })
  )
