/**
 * Copies the row of a private group before its account is applied. The account and its members travel by gossip, and
 * the row in a replicated table, which is polled. Without the row, a member's post to the group would be public.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { GossipContext } from "../gossip/GossipContext.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as TableReplication from "../tables/TableReplication.ts"
import { nameOf } from "../Topology.ts"

/** The time limit of a copy. Deletions and blocks wait behind it, and links send a message again after 5 s. */
const copyMillisMax = 3_000

/** A copy that fails after this long pauses further ones, so that a backlog does not wait in each transaction. */
const slowMillis = 1_000
const pauseMillis = 30_000

/** A profile does not say whether it is a group's. All private groups hide their followers, and few people do. */
const mayBePrivateGroup = (change: ReplicatedChange): boolean =>
  change._tag === "Account" && change.settings?.hideCollections === true

const makeCopy = (context: GossipContext, sql: SqlClient.SqlClient): (origin: number) => Effect.Effect<void> => {
  const pausedUntil = new Map<number, number>()
  return Effect.fnUntraced(function*(origin) {
    const startedAt = performance.now()
    if (startedAt < (pausedUntil.get(origin) ?? 0)) return
    yield* TableReplication.catchUp(context, origin, (table) => table === "groups").pipe(
      Effect.provideService(SqlClient.SqlClient, sql),
      Effect.timeout(copyMillisMax),
      Effect.flatMap((hasAnswered) => hasAnswered ? Effect.void : Effect.fail("no answer")),
      Effect.catch((error) => {
        const now = performance.now()
        if (now - startedAt >= slowMillis) pausedUntil.set(origin, now + pauseMillis)
        return Effect.logWarning("the groups of another datacenter could not be copied before its accounts", error)
      }),
      Effect.annotateLogs("datacenter", nameOf(context, origin))
    )
  })
}

/** Returns the context with an `apply` that copies first, for gossip and repair alike. */
export const addTo = (context: GossipContext): Effect.Effect<GossipContext, never, SqlClient.SqlClient> =>
  Effect.map(SqlClient.SqlClient, (sql) => {
    const copy = makeCopy(context, sql)
    const apply: GossipContext["gossip"]["apply"] = (origin, changes, ...rest) => {
      const applying = context.gossip.apply(origin, changes, ...rest)
      return changes.some(mayBePrivateGroup) ? Effect.andThen(copy(origin), applying) : applying
    }
    return { ...context, gossip: { ...context.gossip, apply } }
  })
