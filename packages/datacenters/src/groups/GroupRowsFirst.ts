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

/** The longest that the origin's changes wait for the copy. They include deletions and blocks. */
const copyMillisMax = 3_000

/** A profile does not say whether it is a group's. All private groups hide their followers, and few people do. */
const mayBePrivateGroup = (change: ReplicatedChange): boolean =>
  change._tag === "Account" && change.settings?.hideCollections === true

const copyGroups = (context: GossipContext, origin: number): Effect.Effect<void, never, SqlClient.SqlClient> =>
  TableReplication.catchUp(context, origin, (table) => table === "groups").pipe(
    Effect.timeout(copyMillisMax),
    Effect.flatMap((hasAnswered) => hasAnswered ? Effect.void : Effect.fail("no answer")),
    Effect.catch((error) =>
      Effect.annotateLogs(
        Effect.logWarning("the groups of another datacenter could not be copied before its accounts", error),
        "datacenter",
        nameOf(context, origin)
      )
    )
  )

/** Returns the context with an `apply` that does so, for gossip and repair alike. */
export const addTo = (context: GossipContext): Effect.Effect<GossipContext, never, SqlClient.SqlClient> =>
  Effect.map(SqlClient.SqlClient, (sql) => {
    const apply: GossipContext["gossip"]["apply"] = (origin, changes, ...rest) => {
      const applying = context.gossip.apply(origin, changes, ...rest)
      return changes.some(mayBePrivateGroup)
        ? Effect.andThen(Effect.provideService(copyGroups(context, origin), SqlClient.SqlClient, sql), applying)
        : applying
    }
    return { ...context, gossip: { ...context.gossip, apply } }
  })
