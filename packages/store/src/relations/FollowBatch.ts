/**
 * Commits the follows and unfollows of many people in one statement. It locks their reader rows by id, then the edges,
 * then the author rows by id. A reader row has the expected version once it is locked. So the statement's snapshot of
 * that reader's edges is still valid.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { notRevoked, type Ticketed } from "../cluster/WriteFence.ts"
import { hasRow } from "../db/Lookups.ts"
import { bools, int8s, type Sql, storable, texts } from "../db/Statement.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import { type ChangedRow, edgeChanges, edgeOf } from "./EdgeChange.ts"
import { countedFollows } from "./RelationLimits.ts"
import { blockedText } from "./RelationRules.ts"
import type { EdgeRow, FollowFlags } from "./RelationTypes.ts"

export interface Change extends Ticketed {
  readonly follower: AccountId
  readonly followee: AccountId
  readonly following: boolean
  readonly flags?: FollowFlags
  readonly followVersion: number
}

export interface Changed {
  readonly _tag: "Changed"
  readonly edge: EdgeRow
  readonly outboxId: bigint
}

/**
 * Condition: the account `a` needs the approval of `b` to follow it. An invitation to a group is one. Only the group's
 * datacenter can tell whether it still holds.
 */
export const mustAsk = `((b.locked OR ${isLimited("a.id")})
  AND (b.remote OR NOT ${hasRow("group_invitations", "group_id = b.id AND account = a.id")}))`

const mayFollow = `b.disabled_at IS NULL AND NOT ${mustAsk} AND NOT ${blockedText("a.id", "b.id")}
  AND ${countedFollows("fence")} < ${Limits.followeesMax}`

const follows = "(SELECT active FROM follows WHERE follower = a.id AND followee = b.id) IS TRUE"

const languagesOf = ({ flags }: Change): string | null =>
  flags?.languages ? JSON.stringify(flags.languages.map(storable)) : null

const write = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<Change>,
  claimMillis: number
) => sql<ChangedRow & { readonly follower: AccountId }>`
    WITH input AS MATERIALIZED (
      SELECT * FROM unnest(
        ${int8s(changes.map((one) => one.follower))},
        ${int8s(changes.map((one) => one.followee))},
        ${int8s(changes.map((one) => BigInt(one.followVersion)))},
        ${bools(changes.map((one) => one.following))},
        ${bools(changes.map((one) => one.flags?.reblogs ?? true))},
        ${bools(changes.map((one) => one.flags?.notify ?? false))},
        ${texts(changes.map(languagesOf))}
      ) WITH ORDINALITY AS i (account, followee, version, active, reblogs, notify, languages, ord)
      WHERE ${notRevoked(sql, changes)} ORDER BY account
    ), fence AS MATERIALIZED (
      SELECT i.*, r.following FROM input i,
        LATERAL (SELECT following FROM readers WHERE account = i.account AND follow_version = i.version FOR UPDATE) r
    ), pairs AS (
      SELECT a.id AS follower, a.no AS follower_no, a.shard, b.id AS followee, b.no AS followee_no,
        fence.active, fence.ord, fence.reblogs, fence.notify, CASE WHEN fence.languages IS NOT NULL
          THEN ARRAY(SELECT jsonb_array_elements_text(fence.languages::jsonb)) END AS languages
      FROM fence, LATERAL (SELECT * FROM accounts WHERE id = fence.account OFFSET 0) a,
        LATERAL (SELECT * FROM accounts WHERE id = fence.followee OFFSET 0) b
      WHERE a.id <> b.id AND a.disabled_at IS NULL AND (NOT fence.active OR ${sql.literal(mayFollow)})
        AND (${sql.literal(follows)}) <> fence.active
    ), invitation_used AS (
      DELETE FROM group_invitations i USING pairs
      WHERE i.group_id = pairs.followee AND i.account = pairs.follower AND NOT is_remote(pairs.followee)
    ), ${edgeChanges(sql, claimMillis)}`

/** Returns results in order: undefined where no edge changed. Only one change of a follower can have their version. */
export const commit = (
  sql: SqlClient.SqlClient,
  changes: ReadonlyArray<Change>,
  claimMillis: number
): Sql<ReadonlyArray<Changed | undefined>> => {
  const firsts = new Map(changes.map(({ follower }, i) => [follower, i] as const).toReversed())
  const isFirst = ({ follower }: Change, i: number): boolean => firsts.get(follower) === i
  return Effect.map(write(sql, changes.filter(isFirst), claimMillis), (rows) => {
    const byFollower = new Map(rows.map((row) => [row.follower, row]))
    return changes.map((change, i) => {
      const { followee, follower, following } = change
      const row = isFirst(change, i) ? byFollower.get(follower) : undefined
      return row && { _tag: "Changed", edge: edgeOf(follower, followee, following, row), outboxId: row.outboxId }
    })
  })
}
