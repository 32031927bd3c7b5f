/** Connects to real servers with the URLs that operators have. */
import { assert, layer } from "@effect/vitest"
import { awaitPostgres } from "@rookery/cluster/dependencies/AwaitPostgres"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import * as Certificates from "@rookery/testkit/Certificates"
import { Context, Effect, Layer, Redacted, References } from "effect"
import { SqlClient } from "effect/sql"
import { createPrivateKey } from "node:crypto"
import { writeFile } from "node:fs/promises"
import { type AddressInfo, createServer } from "node:net"
import * as Group from "./PostgresGroup.ts"

/** Each role is named after what `pg_hba.conf` asks of it. */
const hba = `
local all all scram-sha-256
host all rookery all scram-sha-256
host replication all all scram-sha-256
host all either all scram-sha-256
hostssl all encrypted all scram-sha-256
hostnossl all plain all scram-sha-256
hostssl all certified all cert
`

const make = Effect.gen(function*() {
  const [ca, stranger] = yield* Effect.all([Certificates.makeAuthority, Certificates.makeAuthority])
  const [server, client] = yield* Effect.all([ca.issue("localhost"), ca.issue("certified")])
  const { primary, standbys } = yield* Group.start({
    standbys: ["s1"],
    settings: { ssl: "on", ssl_ca_file: "ca.crt" },
    files: { "pg_hba.conf": hba, "server.crt": server.cert, "server.key": server.key, "ca.crt": ca.cert }
  })
  const standby = standbys[0]!
  for (const role of ["either", "encrypted", "plain", "certified"]) {
    yield* primary.query(`CREATE ROLE ${role} LOGIN PASSWORD 'secret'`)
  }
  yield* standby.set({ ssl: "off" })
  yield* Group.caughtUp(standby, primary)
  const [lockedKey, passwords] = [`${client.keyFile}.locked`, `${client.keyFile}.pgpass`]
  const locked = createPrivateKey(client.key).export({
    type: "pkcs8",
    format: "pem",
    cipher: "aes-256-cbc",
    passphrase: "open"
  })
  yield* Effect.promise(() => writeFile(lockedKey, locked, { mode: 0o600 }))
  yield* Effect.promise(() => writeFile(passwords, "other:*:*:*:wrong\n*:*:postgres:either:secret\n", { mode: 0o600 }))
  const silent = yield* Effect.acquireRelease(
    Effect.callback<ReturnType<typeof createServer>>((resume) => {
      const listener = createServer((socket) => socket.resume().on("error", () => {}))
      listener.listen(0, "127.0.0.1", () => resume(Effect.succeed(listener)))
    }),
    (listener) => Effect.sync(() => listener.close())
  )
  const values: Record<string, string> = {
    IP: `127.0.0.1:${primary.port}`,
    NAME: `localhost:${primary.port}`,
    PORT: String(primary.port),
    STANDBY: `127.0.0.1:${standby.port}`,
    SILENT: `127.0.0.1:${(silent.address() as AddressInfo).port}`,
    FOLDER: new URL(primary.socketUrl).searchParams.get("host")!,
    CA: ca.certFile,
    STRANGER: stranger.certFile,
    CERT: client.certFile,
    KEY: client.keyFile,
    LOCKED: lockedKey,
    PASSWORDS: passwords
  }
  return { ca, urlOf: (text: string) => `postgres://${text.replaceAll(/[A-Z]{2,}/g, (name) => values[name] ?? name)}` }
})

class Servers extends Context.Service<Servers, Effect.Success<typeof make>>()("Servers") {}

const describeSession = `
  SELECT concat_ws(' ', CASE WHEN ssl THEN 'TLS' WHEN inet_server_port() IS NULL THEN 'socket' ELSE 'plain' END,
    CASE WHEN pg_is_in_recovery() THEN 'standby' END) AS text FROM pg_stat_ssl WHERE pid = pg_backend_pid()`

const settingsOf = (url: string) => ({ url: Redacted.make(url), maxConnections: 1, applicationName: "test" })

/** Describes the session that a URL gives, or the error. */
const outcome = (url: string) =>
  Effect.flatMap(Client.makeStandby(settingsOf(url)), (sql) => sql.unsafe<{ text: string }>(describeSession)).pipe(
    Effect.scoped,
    Effect.match({ onSuccess: ([row]) => row!.text, onFailure: (error) => `error: ${reasonOf(error)}` })
  )

/** `psql` gives the same sessions, and fails where these fail. */
const cases: ReadonlyArray<readonly [string, RegExp]> = [
  ["encrypted:secret@IP/postgres", /^TLS$/],
  ["either:secret@IP/postgres", /^TLS$/],
  ["plain:secret@IP/postgres", /^plain$/],
  ["either:secret@STANDBY/postgres", /^plain standby$/],
  ["encrypted:wrong@IP/postgres", /password authentication failed/],
  ["either:secret@IP/postgres?sslmode=disable", /^plain$/],
  ["encrypted:secret@IP/postgres?sslmode=disable", /no encryption/],
  ["either:secret@IP/postgres?sslmode=allow", /^plain$/],
  ["encrypted:secret@IP/postgres?sslmode=allow", /^TLS$/],
  ["either:secret@IP/postgres?ssl=true", /^TLS$/],
  ["either:secret@STANDBY/postgres?ssl=true", /the server has no TLS/],
  ["either:secret@IP/postgres?sslmode=require", /^TLS$/],
  ["plain:secret@IP/postgres?sslmode=require", /no pg_hba.conf entry/],
  ["either:secret@IP/postgres?sslmode=require&sslrootcert=CA", /^TLS$/],
  ["either:secret@IP/postgres?sslmode=require&sslrootcert=STRANGER", /^error.*certificate/],
  ["either:secret@IP/postgres?sslmode=prefer&sslrootcert=STRANGER", /^plain$/],
  ["either:secret@IP/postgres?sslmode=verify-ca&sslrootcert=CA", /^TLS$/],
  ["either:secret@IP/postgres?sslmode=verify-ca&sslrootcert=STRANGER", /^error.*certificate/],
  ["either:secret@NAME/postgres?sslmode=verify-full&sslrootcert=CA", /^TLS$/],
  ["either:secret@IP/postgres?sslmode=verify-full&sslrootcert=CA", /does not match/],
  ["either:secret@NAME/postgres?sslmode=verify-full&sslrootcert=CA&hostaddr=127.0.0.1", /^TLS$/],
  ["either:secret@NAME/postgres?sslmode=verify-full", /^error.*certificate/],
  ["either:secret@NAME/postgres?sslrootcert=system", /^error.*certificate/],
  ["either:secret@IP/postgres?sslmode=require&sslnegotiation=direct", /^TLS$/],
  ["certified@IP/postgres?sslcert=CERT&sslkey=KEY", /^TLS$/],
  ["certified@IP/postgres?sslcert=CERT&sslkey=LOCKED&sslpassword=open", /^TLS$/],
  ["certified@IP/postgres?sslmode=require&sslcert=CERT&sslkey=LOCKED&sslpassword=shut", /sslpassword.*cannot be used/],
  ["certified@IP/postgres?sslmode=require", /requires a valid client certificate/],
  ["either@IP/postgres?passfile=PASSWORDS", /^TLS$/],
  ["either:secret@/postgres?host=FOLDER&port=PORT&sslmode=require", /^socket$/],
  ["either:secret@STANDBY,IP/postgres", /^plain standby$/],
  ["either:secret@STANDBY,IP/postgres?target_session_attrs=read-write", /^TLS$/],
  ["either:secret@SILENT,STANDBY,IP/postgres?target_session_attrs=primary&connect_timeout=2", /^TLS$/],
  ["either:secret@IP,STANDBY/postgres?target_session_attrs=standby", /^plain standby$/],
  ["either:secret@IP,STANDBY/postgres?target_session_attrs=read-only", /^plain standby$/],
  ["either:secret@IP/postgres?target_session_attrs=prefer-standby", /^TLS$/],
  ["either:secret@STANDBY/postgres?target_session_attrs=read-write", /read-only standby/],
  ["either:secret@SILENT/postgres?connect_timeout=1", /timed out/]
]

layer(Layer.effect(Servers, make), { excludeTestServices: true })("the URL of Postgres", (it) => {
  it.effect.each(cases)("%s gives %s", ([text, expected]) =>
    Effect.gen(function*() {
      assert.match(yield* outcome((yield* Servers).urlOf(text)), expected)
    }))

  it.effect("trusts the certificates of NODE_EXTRA_CA_CERTS, as earlier releases did", () =>
    Effect.gen(function*() {
      const { ca, urlOf } = yield* Servers
      const queries = [
        "sslmode=verify-full",
        "sslrootcert=system",
        "sslmode=require&sslrootcert=/missing",
        "channel_binding=require"
      ]
      const all = Effect.forEach(queries, (query) => outcome(urlOf(`either:secret@NAME/postgres?${query}`)))
      for (const text of yield* all) assert.match(text, /^error.*certificate/)
      yield* Certificates.trust(ca)
      assert.deepStrictEqual(yield* all, queries.map(() => "TLS"))
    }))

  it.effect("leads servers and commands to the primary, with its options and name, and cancels over TLS", () =>
    Effect.gen(function*() {
      const query = "options=-c%20work_mem%3D7MB&application_name=blue"
      const settings = settingsOf((yield* Servers).urlOf(`encrypted:secret@STANDBY,IP/postgres?${query}`))
      const session = Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        yield* sql`SELECT 1`
        yield* Effect.timeoutOption(sql`SELECT pg_sleep(600)::text`, 100)
        return yield* sql`
          SELECT pg_is_in_recovery() AS standby, current_setting('work_mem') AS memory,
            current_setting('application_name') AS name,
            (SELECT count(*)::int FROM pg_stat_activity WHERE wait_event = 'PgSleep') AS sleeping`
      })
      for (const pool of [Client.layer(settings), Client.operatorLayer(settings)]) {
        const expected = { standby: false, memory: "7MB", name: "test blue", sleeping: 0 }
        assert.deepStrictEqual(yield* Effect.provide(session, pool), [expected])
      }
    }))

  it.effect("gets advice at the start if it is wrong, and may name a standby only for a backup", () =>
    Effect.gen(function*() {
      const { urlOf } = yield* Servers
      const start = (text: string, onlyReads = false) =>
        awaitPostgres(urlOf(text), { attemptsMax: 1, pauseMillis: 0 }, "test", { onlyReads }).pipe(
          Effect.match({ onSuccess: () => "starts", onFailure: ({ message }) => message }),
          Effect.provideService(References.MinimumLogLevel, "Error")
        )
      assert.match(yield* start("encrypted:secret@IP/postgres?sslmode=disable"), /no encryption; .*sslmode/)
      assert.match(yield* start("either:secret@NAME/postgres?sslmode=verify-full"), /; .*sslrootcert/)
      assert.match(yield* start("either:wrong@STANDBY,IP/postgres"), /^Postgres at [0-9.:]+,[0-9.:]+ could.*password/)
      assert.match(yield* start("either:secret@STANDBY/postgres"), /read-only standby.*name the primary/)
      assert.strictEqual(yield* start("either:secret@STANDBY/postgres", true), "starts")
      assert.strictEqual(yield* start("either:secret@STANDBY,IP/postgres"), "starts")
    }))
})
