/** A step of a move. It runs in one transaction, in the datacenter that has the rows. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { Invalidation } from "@rookery/protocol/BusMessages"
import { Effect } from "effect"
import { type SqlClient, SqlError } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as ApplyAccounts from "../postgres/ApplyAccounts.ts"
import type { Linked } from "../Topology.ts"

/** The account that stays behind, and the one that takes its name in the new datacenter. */
export interface Move {
  readonly former: AccountId
  readonly successor: AccountId
}

export interface MoveContext extends Linked {
  readonly sql: SqlClient.SqlClient
  readonly shardOf: (id: string) => number
  /** Tells the servers of this datacenter. */
  readonly announce: (message: Invalidation) => Effect.Effect<void>
}

export interface StepContext extends Omit<MoveContext, "announce" | "links"> {
  /** Steps add to it. The messages are sent after the commit. */
  readonly invalidations: Array<Invalidation>
}

const retriesMax = 5

const isDeadlock = (error: unknown): boolean => SqlError.isSqlError(error) && error.reason._tag === "DeadlockError"

/** Runs a transaction here, and again after a deadlock with the writes of people. */
export const here = <A, E>(
  context: MoveContext,
  run: (context: StepContext) => Effect.Effect<A, E>
): Effect.Effect<A, E | SqlError.SqlError> =>
  Effect.gen(function*() {
    const invalidations: Array<Invalidation> = []
    const result = yield* context.sql.withTransaction(run({ ...context, invalidations }))
    yield* Effect.forEach(invalidations, context.announce, { discard: true })
    return result
  }).pipe(Effect.retry({ while: isDeadlock, times: retriesMax }))

/** Makes a step that any datacenter can run. Only the owner of the former account may ask for it. */
export const make = <Q extends Move, A, E>(
  kind: RequestKind<Q, A>,
  handle: (context: StepContext, request: Q) => Effect.Effect<NoInfer<A>, E>
) => {
  // The successor may not be replicated yet.
  const run = (context: MoveContext, request: Q) =>
    here(
      context,
      (step) => Effect.andThen(ApplyAccounts.ensure(step.sql, step, [request.successor]), handle(step, request))
    )
  return {
    at: (
      context: MoveContext,
      datacenter: number,
      request: Q
    ): Effect.Effect<A, E | DatacenterUnreachable | SqlError.SqlError> =>
      datacenter === context.datacenters.own
        ? run(context, request)
        : DatacenterCalls.askWithLongTimeout(context, datacenter, kind, request),
    serve: (context: MoveContext) =>
      DatacenterCalls.answer(
        context,
        kind,
        (request, from) =>
          Datacenters.ownerOf(context.datacenters, request.former) === from
            ? run(context, request)
            : Effect.fail("the account does not belong to the datacenter that asks")
      )
  }
}

/**
 * Locks the move in the new datacenter. Fails unless this move has created the successor, so that nobody can write to
 * another account.
 */
export const lockArrival = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, { former, successor }: Move) {
  const [row] = yield* sql<{ isOpen: boolean }>`
    SELECT m.finished AS "isOpen" FROM account_moves m JOIN accounts a ON a.id = m.successor AND NOT a.remote
    WHERE m.former = ${former} AND m.successor = ${successor} FOR UPDATE OF m`
  return row ?? (yield* Effect.fail("the new account was deleted, or does not belong to this move"))
})

export const relationsChanged = (accounts: ReadonlyArray<AccountId>): Invalidation => ({
  _tag: "RelationChanged",
  accountIds: accounts.map(String)
})

export const accountsChanged = ({ former, successor }: Move): Invalidation => ({
  _tag: "AccountChanged",
  accountIds: [former, successor].map(String)
})
