/** Answers a datacenter that rejoins. It gets only its own records and those that concern it. No record changes here. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import type { GossipContext } from "../gossip/GossipContext.ts"
import type { CountedVote } from "../gossip/GossipStore.ts"
import * as OwnerAnswers from "../gossip/OwnerAnswers.ts"
import * as ScanStore from "../gossip/ScanStore.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as RejoinRequests from "../messages/requests/RejoinRequests.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import { nameOf } from "../Topology.ts"
import * as Restored from "./Restored.ts"

const { names, rowsMax } = RejoinRequests

const copiedRange: typeof OwnerAnswers.ownRange = (context, owner, range) => ({
  ...OwnerAnswers.ownRange(context, owner, range),
  origin: owner,
  asker: context.datacenters.own,
  withAllDirect: true
})

const changes = Effect.fnUntraced(function*(context: GossipContext, owner: number, data: Uint8Array) {
  const range = yield* JsonMessage.decode(RejoinRequests.ChangesRequest, data)
  const found = yield* OwnerAnswers.changesIn(context, owner, range, copiedRange)
  return ReplicationRequests.encodeChanges(nameOf(context, owner), found)
})

const contents = Effect.fnUntraced(function*({ copies, datacenters }: GossipContext, owner: number, data: Uint8Array) {
  const wants = yield* Effect.try({ try: () => PostContentCodec.decodeWants(data), catch: String })
  const cached = yield* copies.get(
    wants.map(({ id }) => id).filter((id) => Datacenters.ownerOf(datacenters, id) === owner)
  )
  const found = wants.flatMap(({ id, version }) => {
    const copy = cached.get(id)
    return typeof copy === "object" && copy.version === version ? [copy] : []
  })
  return PostContentCodec.encodeAnswer({ contents: found, later: [] })
})

/** If the asker's stream has survived, it may have changes that the backup lacks. They must be among the copies. */
const ready = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, context: GossipContext, asker: number) {
  const { connected, pending } = context.links.state(nameOf(context, asker))
  if (!connected) return yield* Effect.fail("its link to this datacenter is down")
  if (pending === Infinity) return yield* Effect.fail("its link to this datacenter is slow")
  if (pending > 0) return yield* Effect.fail(`it has not applied ${pending} messages of this datacenter yet`)
  return (yield* Restored.unasked(sql)).includes(asker) ? { isBehind: true } : {}
})

const votes = (sql: SqlClient.SqlClient, asker: number, after: RejoinRequests.VoteKey | null) =>
  Effect.map(
    sql<CountedVote & { readonly isWanted: boolean }>`
      SELECT post_id AS "postId", account, ballot, choices, ${asker}::smallint IN (home_of(post_id), home_of(account)) AS "isWanted"
      FROM poll_votes WHERE (post_id, account) > (${after?.postId ?? 0n}, ${
        after?.account ?? 0n
      }) ORDER BY post_id, account LIMIT ${rowsMax}`,
    (rows) => ({ rows: rows.filter((row) => row.isWanted), next: rows[rowsMax - 1] ?? null })
  )

/** Returns a page of this datacenter's usernames that `asker` decides about. */
export const usernames = (
  sql: SqlClient.SqlClient,
  datacenters: Datacenters.Datacenters,
  asker: number,
  after: string | null
) =>
  Effect.map(
    sql<{ key: string; account: AccountId }>`
      SELECT * FROM (
        SELECT username_key AS key, id AS account FROM accounts UNION ALL SELECT key, account FROM retired_usernames
        UNION ALL SELECT username_key, account FROM former_usernames f
        WHERE NOT EXISTS (SELECT FROM accounts WHERE username_key = f.username_key)
          AND NOT EXISTS (SELECT FROM retired_usernames WHERE key = f.username_key)
      ) n WHERE key > ${after ?? ""} ORDER BY key LIMIT ${rowsMax}`,
    (rows) => ({
      rows: rows.filter(({ account, key }) =>
        Datacenters.isOwn(datacenters, account) && Datacenters.usernameOwnerOf(datacenters, key) === asker
      ),
      next: rows[rowsMax - 1]?.key ?? null
    })
  )

/** A row without a username is that of a third datacenter, which does not know how far the move has come. */
const moves = (sql: SqlClient.SqlClient, asker: number, after: AccountId | null) =>
  Effect.map(
    sql<{ former: AccountId; successor: AccountId; username: string; finished: boolean }>`
      SELECT former, successor, username, finished FROM account_moves
      WHERE username <> '' AND former > ${
        after ?? 0n
      } AND ${asker}::smallint IN (home_of(former), home_of(successor)) ORDER BY former LIMIT ${rowsMax}`,
    (rows) => ({ rows, next: rows[rowsMax - 1]?.former ?? null })
  )

/** Answers requests until the scope closes. */
export const start = (context: GossipContext) =>
  Effect.flatMap(Effect.all([SqlClient.SqlClient, ScanStore.make]), ([sql, scans]) =>
    Effect.all([
      OwnerAnswers.answer(
        context,
        names.digest,
        (asker, data) => OwnerAnswers.digests(context, asker, data, copiedRange)
      ),
      OwnerAnswers.answer(context, names.changes, (asker, data) => changes(context, asker, data)),
      OwnerAnswers.answer(context, names.content, (asker, data) => contents(context, asker, data)),
      DatacenterCalls.answer(context, RejoinRequests.ready, (_, asker) => ready(sql, context, asker)),
      DatacenterCalls.answer(context, RejoinRequests.votes, ({ after }, asker) => votes(sql, asker, after)),
      // The last request of each rejoin. The restore has emptied the asker's stream, so repair must not rest.
      DatacenterCalls.answer(
        context,
        RejoinRequests.moves,
        ({ after }, asker) => Effect.andThen(scans.noteLoss(), moves(sql, asker, after))
      ),
      DatacenterCalls.answer(
        context,
        RejoinRequests.usernames,
        ({ after }, asker) => usernames(sql, context.datacenters, asker, after)
      )
    ], { discard: true }))
