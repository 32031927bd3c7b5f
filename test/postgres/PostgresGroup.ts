/** A real Postgres primary with streaming standbys, for tests of replication and failover. */
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { findPostgres } from "@rookery/cluster/servers/PostgresBinaries"
import { initialise, serverUid } from "@rookery/cluster/servers/PostgresFolder"
import * as Client from "@rookery/store/db/Client"
import { Effect, Exit, Redacted, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { execFile } from "node:child_process"
import { chmod, chown, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"

type Texts = Readonly<Record<string, string>>

export interface Options {
  /** Names of the standbys, as `synchronous_standby_names` sees them. */
  readonly standbys?: ReadonlyArray<string>
  /** Settings of all servers. `set` changes them later. */
  readonly settings?: Texts
  /** Files for each data folder, by name: `pg_hba.conf`, or `server.crt` and `server.key` for `ssl = on`. */
  readonly files?: Texts
}

export type Server = Effect.Success<ReturnType<typeof makeServer>>
export type Group = Effect.Success<ReturnType<typeof start>>

const NOBODY = 65_534
const SETTINGS: Texts = { fsync: "off", wal_keep_size: "256MB", wal_retrieve_retry_interval: "50ms" }

const literal = (text: string): string => `'${text.replaceAll("'", "''")}'`

/** Repeats `check` until it gives true. The time limit of the test ends the wait. */
export const until = <E, R>(check: Effect.Effect<boolean, E, R>): Effect.Effect<void, E, R> =>
  Effect.flatMap(check, (isTrue) => isTrue ? Effect.void : Effect.andThen(Effect.sleep(20), () => until(check)))

/** Runs one statement on a new connection. */
export const queryAt = <Row extends object = Record<string, unknown>>(url: string, text: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe<Row>(text)).pipe(
    Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" }), { local: true })
  )

/** The URL of a server, with another database than `postgres`. */
export const withDatabase = (url: string, database: string): string => url.replace(/\/postgres(?=\?|$)/, `/${database}`)

/** One URL with the addresses of several servers of a group, in this order. */
export const urlOfAll = (servers: ReadonlyArray<Server>, database = "postgres"): string => {
  const { password, username } = new URL(servers[0]!.url)
  return `postgres://${username}:${password}@${servers.map(({ port }) => `127.0.0.1:${port}`).join(",")}/${database}`
}

const writeInto = (folder: string, uid: number | undefined, name: string, text: string) =>
  Effect.promise(async () => {
    const file = join(folder, "data", name)
    await writeFile(file, text, { mode: 0o600 })
    if (uid !== undefined) await chown(file, uid, uid)
  })

const makeServer = Effect.fnUntraced(function*(
  name: string,
  folder: string,
  uid: number | undefined,
  options: Options,
  upstream?: { readonly url: string }
) {
  const settings = { ...SETTINGS, ...options.settings }
  const write = (file: string, text: string) => writeInto(folder, uid, file, text)
  // Settings go into a file, since those on the command line cannot be changed while the server runs.
  const configure = (changes: Texts) =>
    Effect.suspend(() => {
      const lines = Object.entries(Object.assign(settings, changes)).map(([key, value]) => `${key} = ${literal(value)}`)
      return write("postgresql.auto.conf", lines.join("\n"))
    })
  const source = ({ url }: { readonly url: string }) => ({ primary_conninfo: `${url}?application_name=${name}` })
  for (const [file, text] of Object.entries(options.files ?? {})) yield* write(file, text)
  yield* configure(upstream === undefined ? {} : source(upstream))
  if (upstream !== undefined) yield* write("standby.signal", "")

  const parent = yield* Effect.scope
  const launch = Effect.fnUntraced(function*(port?: number) {
    const scope = yield* Scope.fork(parent)
    return { scope, server: yield* Scope.provide(EmbeddedPostgres.start({ folder, port }), scope) }
  })
  let running = yield* launch()
  const { port, socketUrl, url } = running.server
  const query = <Row extends object = Record<string, unknown>>(text: string) => queryAt<Row>(socketUrl, text)
  const holds = (condition: string) =>
    Effect.map(query<{ holds: boolean | null }>(`SELECT ${condition} AS holds`), ([row]) => row?.holds === true)
  const stop = Effect.suspend(() => Scope.close(running.scope, Exit.void))
  const set = Effect.fnUntraced(function*(changes: Texts) {
    yield* configure(changes)
    const [before] = yield* query<{ at: string }>("SELECT clock_timestamp()::text AS at, pg_reload_conf()")
    yield* until(holds(`pg_conf_load_time() >= ${literal(before!.at)}`))
  })
  return {
    name,
    /** Superuser, database `postgres`. It stays the same after a restart. */
    url,
    socketUrl,
    port,
    /** Runs one statement as the superuser in the database `postgres`. */
    query,
    /** Whether an SQL condition is true. */
    holds,
    /** Changes settings, and reloads them and `pg_hba.conf`. */
    set,
    /** Writes a file into the data folder. */
    write,
    /** Shuts down in order. */
    stop,
    /** Ends all its processes at once, without a checkpoint and without sending the rest of its WAL. */
    kill: Effect.suspend(() => {
      process.kill(running.server.pid, "SIGQUIT")
      return Effect.andThen(running.server.process.ended, stop)
    }),
    /** Starts it again after `stop` or `kill`. */
    start: Effect.map(launch(port), (again) => void (running = again)),
    /** Ends when the standby takes writes. `pg_promote` itself looks only every 100 ms. */
    promote: Effect.andThen(query("SELECT pg_promote(false)"), until(holds("NOT pg_is_in_recovery()"))),
    /** Makes a running standby stream from another server. */
    follow: (primary: { readonly url: string }) => set(source(primary)),
    /** Makes a stopped primary a standby at its next `start`. It can stream only if it is not ahead of `primary`. */
    demote: (primary: { readonly url: string }) =>
      Effect.andThen(configure(source(primary)), write("standby.signal", "")),
    pauseReplay: Effect.andThen(
      query("SELECT pg_wal_replay_pause()::text"),
      until(holds("pg_get_wal_replay_pause_state() = 'paused'"))
    ),
    resumeReplay: Effect.asVoid(query("SELECT pg_wal_replay_resume()::text"))
  }
})

/** Waits until a standby has replayed all that the primary has written so far. */
export const caughtUp = Effect.fnUntraced(function*(standby: Server, primary: Server) {
  const [row] = yield* primary.query<{ lsn: string }>("SELECT pg_current_wal_flush_lsn()::text AS lsn")
  yield* until(standby.holds(`pg_last_wal_replay_lsn() >= ${literal(row!.lsn)}`))
})

/**
 * Starts the servers until the scope closes. The standbys are copies of the new primary's folder, and are streaming.
 */
export const start = Effect.fnUntraced(function*(options: Options = {}) {
  const names = options.standbys ?? []
  const root = yield* Effect.acquireRelease(
    Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-pg-"))),
    (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
  )
  const first = join(root, "primary")
  const uid = yield* Effect.promise(async () => {
    await chmod(root, 0o755)
    await mkdir(first)
    const owner = await serverUid(first, NOBODY)
    await initialise(first, await findPostgres(root, owner), owner)
    // Node's own `cp` does not keep the owner.
    for (const name of names) await promisify(execFile)("cp", ["-Rp", first, join(root, name)])
    return owner
  })
  const primary = yield* makeServer("primary", first, uid, options)
  const standbys = yield* Effect.forEach(names, (name) => makeServer(name, join(root, name), uid, options, primary))
  yield* until(primary.holds(`(SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming') = ${names.length}`))
  return { primary, standbys }
})
