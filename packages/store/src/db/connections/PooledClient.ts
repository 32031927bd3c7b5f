/** A `PgClient` on a pool of our own sessions. The driver's pool can only connect to one fixed address. */
import { PgClient, type PgConnection } from "@effect/sql-pg"
import { Effect, Exit, type Latch, Option, Pool, Scope } from "effect"
import { Reactivity } from "effect/reactivity"
import { SqlClient, type SqlConnection, type SqlError, Statement } from "effect/sql"
import * as ConnectionQueue from "../../admission/ConnectionQueue.ts"
import * as Durability from "./Durability.ts"
import { closedOnFailure } from "./Hosts.ts"
import type { Session } from "./Session.ts"

type Outcome<A, R = never> = Effect.Effect<A, SqlError.SqlError, R>

export type PooledClient = PgClient.PgClient & SqlClient.SqlClient

export interface Options {
  readonly open: Outcome<Session, Scope.Scope>
  readonly maxConnections: number
  /** Whether the commits of a session wait for standbys. */
  readonly isSynchronous: (session: Session) => boolean
  /** Limit of that wait. */
  readonly commitMillisMax?: number
  /** Sessions are handed out only while it is open. */
  readonly gate?: Latch.Latch
  /** Orders the callers. It has the size of the pool. */
  readonly queue?: ConnectionQueue.ConnectionQueue
  /** Returns the sessions of `reserve` to the pool. Its users must then leave no settings or locks behind. */
  readonly keepsReserved?: boolean
}

interface Connection extends SqlConnection.Connection {
  readonly session: Session
  readonly executeTextValues: (text: string, values?: ReadonlyArray<unknown>) => Outcome<PgConnection.TextResult>
}

interface Item {
  readonly session: Session
  /** For single statements. */
  readonly alone: Connection
  /** For callers that begin and end transactions themselves. */
  readonly reserved: Connection
}

const idleMillisMax = 60_000
const unusable = Symbol("unusable")

/** We transform no names, so the connections ignore that argument. */
const connectionOf = (session: Session, wrap: <A>(text: string, statement: Outcome<A>) => Outcome<A>): Connection => {
  const { driver } = session
  const rows = (prepare: boolean) => (text: string, values: ReadonlyArray<unknown>) =>
    Effect.flatMap(wrap(text, driver.query(text, values, prepare)), (all) => Durability.confirmed(session, all.rows))
  const checked = <A>(text: string, statement: Outcome<A>) =>
    Effect.flatMap(wrap(text, statement), (result) => Durability.confirmed(session, result))
  return {
    session,
    execute: rows(true),
    executeUnprepared: rows(false),
    executeRaw: (text, values) => checked(text, driver.query(text, values)),
    executeValues: (text, values) => checked(text, driver.queryValues(text, values)),
    executeValuesUnprepared: (text, values) => checked(text, driver.queryValues(text, values, false)),
    executeTextValues: (text, values) => checked(text, driver.queryTextValues(text, values)),
    executeStream: (text, values) => driver.stream(text, values)
  }
}

const asItIs = <A>(_: string, statement: Outcome<A>): Outcome<A> => statement

/** The session behind a connection from `reserve`. */
export const sessionOf = (connection: SqlConnection.Connection): Session => (connection as Connection).session

type SessionCheck = (connection: SqlConnection.Connection) => Outcome<void>

const sessionChecks = new WeakMap<SqlClient.SqlClient, Set<SessionCheck>>()

/** Until the scope closes, the pool `sql` uses a new session only after `check` has succeeded on it. */
export const checkNewSessions = (
  sql: SqlClient.SqlClient,
  check: SessionCheck
): Effect.Effect<unknown, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => sessionChecks.get(sql)!.add(check)),
    (checks) => Effect.sync(() => checks.delete(check))
  )

/** Connections open on first use. */
export const make = Effect.fnUntraced(function*(options: Options) {
  const { commitMillisMax, gate, isSynchronous, queue = ConnectionQueue.none } = options
  const run = Effect.runForkWith(yield* Effect.context())
  const checks = new Set<SessionCheck>()
  const open = closedOnFailure(
    Effect.tap(
      options.open,
      (session) => Effect.forEach(checks, (check) => check(connectionOf(session, asItIs)), { discard: true })
    )
  )
  const pool: Pool.Pool<Item, SqlError.SqlError> = yield* Pool.makeWithTTL({
    acquire: Effect.map(open, (session) => {
      const alone = connectionOf(session, (text, statement) =>
        isSynchronous(session) && Durability.mayWrite(text)
          ? Durability.inTransaction(session, statement, commitMillisMax)
          : statement)
      const item = { session, alone, reserved: connectionOf(session, asItIs) }
      session.onEnd(() => void run(Pool.invalidate(pool, item)))
      return item
    }),
    min: 0,
    max: options.maxConnections,
    timeToLive: idleMillisMax,
    timeToLiveStrategy: "usage"
  })

  /** The wait comes after connecting, so that a server that is down gives an error at once. */
  const ifUsable = <A, E, R>(item: Item, use: (item: Item) => Effect.Effect<A, E, R>) => {
    const go = (): Effect.Effect<A | typeof unusable, E, R> =>
      item.session.isUsable() ? use(item) : Effect.as(Pool.invalidate(pool, item), unusable)
    if (gate === undefined || gate.isOpen()) return go()
    return Effect.flatMap(Effect.race(gate.await, item.session.ended), go)
  }

  const borrow: SqlConnection.Borrower = (use) =>
    Effect.flatMap(
      Pool.use(pool, (item) => ifUsable(item, ({ alone }) => use(alone))),
      (result) => result === unusable ? borrow(use) : Effect.succeed(result)
    )
  const borrower: SqlConnection.Borrower = (use) => queue.during(borrow(use))

  const getUsable: Outcome<Item, Scope.Scope> = Effect.gen(function*() {
    const scope = yield* Scope.fork(yield* Effect.scope)
    const item = yield* Effect.flatMap(Scope.provide(Pool.get(pool), scope), (got) => ifUsable(got, Effect.succeed))
    return item === unusable ? yield* Effect.andThen(Scope.close(scope, Exit.void), getUsable) : item
  })
  const get = Effect.andThen(queue.take, getUsable)

  /** Its user may change settings or take locks. `RESET` would not bring our settings back. */
  const reserve = options.keepsReserved === true
    ? get
    : Effect.tap(get, (item) => Effect.addFinalizer(() => Pool.invalidate(pool, item)))

  const sql = yield* SqlClient.make({
    driver: "pg",
    compiler: PgClient.makeCompiler(),
    acquirer: Effect.map(get, ({ alone }) => alone),
    borrower,
    transactionAcquirer: Effect.map(get, ({ reserved }) => reserved),
    prepareTransactionControls: true,
    releaseSavepoint: (name) => `RELEASE SAVEPOINT ${name}`,
    commit: (connection) => {
      const { session } = connection as Partial<Connection>
      // A read that was sent to a replica.
      if (session === undefined) return Effect.asVoid(connection.executeRaw("COMMIT", []))
      return isSynchronous(session) ? Durability.commit(session, commitMillisMax) : Durability.commitLocally(session)
    },
    spanAttributes: [["db.system.name", "postgresql"]]
  }).pipe(Effect.provide(Reactivity.layer))

  const queryTextValues: PooledClient["queryTextValues"] = (text, values) => {
    const query = (connection: SqlConnection.Connection) => (connection as Connection).executeTextValues(text, values)
    return Effect.flatMap(
      Effect.serviceOption(sql.transactionService),
      Option.match({
        onNone: () => borrower(query),
        onSome: (transaction) => Effect.flatMap(SqlClient.activeTransactionConnection(transaction), query)
      })
    )
  }

  const client: PooledClient = Object.assign(sql, {
    [PgClient.TypeId]: PgClient.TypeId,
    config: {},
    poolStats: Pool.stats(pool),
    queryTextValues,
    reserve: Effect.map(reserve, ({ reserved }) => reserved),
    json: (value: unknown) => Statement.fragment([Statement.custom<PgClient.PgCustom>("PgJson")(value)]),
    listen: (channel: string) => Effect.flatMap(reserve, ({ session }) => session.driver.listen(channel)),
    notify: (channel: string, payload: string) => Effect.asVoid(sql`SELECT pg_notify(${channel}, ${payload})`)
  })
  sessionChecks.set(client, checks)
  return client
})
