/**
 * Writes the follows of a move. Unlike people's own follows, they work for suspended accounts, and need no second
 * approval.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { inline, int8s } from "@rookery/store/db/Statement"
import { notificationKind, withdrawNotifications } from "@rookery/store/notifications/NotificationWrites"
import { edgeChange, flagColumns } from "@rookery/store/relations/EdgeChange"
import type { FollowFlags } from "@rookery/store/relations/FollowStore"
import { blockedBetween } from "@rookery/store/relations/RelationRules"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { kinds, verdicts } from "../messages/ReplicatedChange.ts"

type Pair = readonly [follower: AccountId, followee: AccountId]

/**
 * Accepts follows in the followee's datacenter before they arrive, by answering their first version. A dismissed
 * notification prevents a new one, since these people are no new followers.
 */
export const acceptInAdvance = (sql: SqlClient.SqlClient, pairs: ReadonlyArray<Pair>) => sql`
    WITH pairs AS (
      SELECT * FROM unnest(${int8s(pairs.map(([follower]) => follower))}, ${
        int8s(pairs.map(([, followee]) => followee))
      }) AS i (follower, followee)
    ), silenced AS (
      INSERT INTO notifications (account, kind, from_account, dismissed)
      SELECT followee, ${notificationKind.follow}::smallint, follower, true FROM pairs ON CONFLICT DO NOTHING
    ), answered AS (
      INSERT INTO remote_follows AS r (follower, followee, answer_version, verdict)
      SELECT follower, followee, 1, ${verdicts.accepted}::smallint FROM pairs
      WHERE is_remote(follower) AND NOT ${
        blockedBetween(sql, "pairs.follower", "pairs.followee")
      } ON CONFLICT DO NOTHING RETURNING r
    )
    SELECT count(gossip_put(home_of((r).follower), ${
      inline(kinds.Answer)
    }::smallint, (r).followee, gossip_answer(r))) FROM answered`

const pairOf = (sql: SqlClient.SqlClient, [follower, followee]: Pair, flags: FollowFlags) => sql`pair AS (
    SELECT a.id AS follower, a.no AS follower_no, a.shard, b.id AS followee, b.no AS followee_no, ${
      flagColumns(sql, flags)
    }
    FROM accounts a, accounts b WHERE a.id = ${follower} AND b.id = ${followee})`

/** No actor makes this change, so an outbox row must bring it to the follower's home timeline. */
const setEdge = (sql: SqlClient.SqlClient, pair: Pair, following: boolean, flags: FollowFlags = {}) =>
  Effect.andThen(
    sql`WITH ${pairOf(sql, pair, flags)}, ${edgeChange(sql, following, 0)}`,
    sql`SELECT gossip_tell_window(${pair[0]}, ${pair[1]}, false)`
  )

/**
 * Ends a follow or a request of a local account, and returns its options. Undefined if there is none. Both accounts
 * must be locked.
 */
export const end = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, pair: Pair) {
  const [follower, followee] = pair
  const [edge] = yield* sql<
    FollowFlags
  >`SELECT reblogs, notify, languages FROM follows WHERE follower = ${follower} AND followee = ${followee} AND active`
  if (edge !== undefined) return yield* Effect.as(setEdge(sql, pair, false), edge)
  const [request] = yield* sql<FollowFlags>`
    WITH ended AS (DELETE FROM follow_requests WHERE account = ${follower} AND target = ${followee} RETURNING *),
      ${
        withdrawNotifications(
          sql,
          sql`SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint FROM ended`
        )
      }
    SELECT reblogs, notify, languages FROM ended`
  return request
})

/**
 * Starts a follow of a local account, or a request if it still needs approval. Does nothing if the two have a relation
 * already, even an ended one: the choice of a person wins. Both accounts must be locked.
 */
export const start = Effect.fnUntraced(
  function*(sql: SqlClient.SqlClient, pair: Pair, flags: FollowFlags, isAccepted: boolean) {
    const [follower, followee] = pair
    const [target] = yield* sql<{ mustAsk: boolean }>`
    SELECT b.locked OR b.remote AS "mustAsk" FROM accounts b WHERE b.id = ${followee} AND NOT ${
      blockedBetween(sql, sql`${follower}::bigint`, "b.id")
    }
      AND NOT EXISTS (SELECT FROM follows WHERE follower = ${follower} AND followee = b.id)
      AND NOT EXISTS (SELECT FROM follow_requests WHERE account = ${follower} AND target = b.id)`
    if (target === undefined) return
    yield* isAccepted || !target.mustAsk
      ? setEdge(sql, pair, true, flags)
      : sql`
      WITH ${
        pairOf(sql, pair, flags)
      } INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify, languages)
      SELECT follower, followee, follower_no, followee_no, reblogs, notify, languages FROM pair`
  }
)
