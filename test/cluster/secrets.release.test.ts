/** An operator adds a key to a server that has secrets, rotates it, restores a backup, and loses the key. */
import { assert, inject, it } from "@effect/vitest"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { codeOf } from "@rookery/testkit/Totp"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { zstdDecompressSync } from "node:zlib"
import { callOn } from "../releases/Community.ts"
import { onDatabase } from "../releases/OnDatabase.ts"
import { ask, commandOn, startOne } from "./One.ts"
import * as Program from "./Program.ts"

const password = "correct horse battery"
const newDatabase = () =>
  TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void })

/** Ada signs up, and adds an authenticator app. */
const signUpWithApp = async (url: string) => {
  const call = callOn(url)
  const app = { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: "read write" }
  const { client_id, client_secret } = await call(undefined, "POST", "/api/v1/apps", app)
  const client = { client_id, client_secret, scope: app.scopes }
  const granted = await call(undefined, "POST", "/oauth/token", { ...client, grant_type: "client_credentials" })
  const form = { username: "ada", email: "ada@example.org", password, agreement: true }
  const { access_token: token } = await call(granted.access_token, "POST", "/api/v1/accounts", form)
  const { secret } = await call(token, "POST", "/api/x/account/log-in/totp/new", { password })
  const { recovery_codes } = await call(token, "POST", "/api/x/account/log-in/totp", { otp: codeOf(secret, 0) })
  return {
    secret,
    recoveryCode: recovery_codes[0],
    grant: { ...client, grant_type: "password", username: "ada", password }
  }
}

it.live("a backup shows no secret once there is a key, and needs that key", () =>
  Effect.gen(function*() {
    const [folder, database] = [yield* Program.folder, yield* newDatabase()]
    const [backup, keyFile] = [join(folder, "backup"), join(folder, "keys")]
    const [first, second] = [randomBytes(32).toString("base64"), randomBytes(32).toString("base64")]
    const base = { DATABASE_URL: database, WEB_APP: "false", RATE_LIMITS: "off" }
    const rookery = (args: string, code: number, says: RegExp, env = {}) =>
      commandOn(folder)(args.split(" "), code, says, { ...base, ...env })
    const serving = <A, E, R>(env: object, use: (url: string) => Effect.Effect<A, E, R>) =>
      Effect.scoped(
        Effect.flatMap(
          startOne(folder, { ...base, ...env }),
          ({ one, url }) => Effect.ensuring(use(url), Effect.andThen(Effect.sync(() => one.kill("SIGTERM")), one.ended))
        )
      )
    const query = (text: string) =>
      onDatabase(database)(Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(text).values))
    const pushKeyAt = (url: string) =>
      Effect.promise(async () =>
        (await callOn(url)(undefined, "GET", "/api/v2/instance")).configuration.vapid.public_key
      )

    const [ada, pushKey] = yield* serving(
      {},
      (url) => Effect.all([Effect.promise(() => signUpWithApp(url)), pushKeyAt(url)])
    )
    const logIn = (url: string, more = {}) =>
      Effect.map(ask(`${url}/oauth/token`, "", { ...ada.grant, ...more }), ({ status }) => status)
    yield* query(
      "INSERT INTO sso_provider (name, issuer, client_id, client_secret, admits_everybody) " +
        "VALUES ('Work', 'http://127.0.0.1:1', 'rookery', 'gloas-0123abcd', false)"
    )
    const serverKeys = (yield* query("SELECT value FROM server_secrets")).flat().map(String)
    const secrets = [
      ada.secret,
      "gloas-0123abcd",
      ...serverKeys.map((key) => /"privateKey":"([^"]+)/.exec(key)?.[1] ?? key)
    ]
    assert.isAtLeast(secrets.length, 4)
    const inBackup = () => {
      const text = zstdDecompressSync(readFileSync(backup)).toString()
      return [...secrets, first, second].filter((secret) => text.includes(secret))
    }
    yield* rookery(`backup ${backup}`, 0, /warning: its secrets do not have the key/, { ENCRYPTION_KEY: first })
    assert.deepStrictEqual(inBackup(), secrets)

    const status = (env: object) =>
      Effect.repeat(Program.run("rookery", ["secrets", "status"], { DATA_DIR: folder, ...base, ...env }), {
        until: ({ code }) => code === 0,
        times: 10,
        schedule: Schedule.spaced(500)
      })
    const keyed = yield* serving({ ENCRYPTION_KEY: first }, () => status({ ENCRYPTION_KEY: first }))
    const [, firstId] = /all secrets have the key (\w+)/.exec(keyed.output) ?? assert.fail(keyed.output)
    const needsFirst = new RegExp(`needs the encryption key ${firstId}`)
    yield* rookery(`backup ${backup}`, 0, needsFirst)
    assert.deepStrictEqual(inBackup(), [])

    yield* query("CREATE TABLE untouched ()")
    yield* rookery(`restore --replace --exact ${backup}`, 1, /but the settings have only/, { ENCRYPTION_KEY: second })
    yield* query("DROP TABLE untouched")
    yield* rookery(`restore --replace --exact --without-key ${backup}`, 0, new RegExp(`forget-key ${firstId}`))
    writeFileSync(keyFile, `${second}\r\n${first}\n`)
    const both = { ENCRYPTION_KEY_FILE: keyFile }
    yield* rookery(`restore --replace --exact ${backup}`, 0, /restored/, both)
    const rotated = yield* serving(
      both,
      Effect.fnUntraced(function*(url) {
        assert.strictEqual(yield* pushKeyAt(url), pushKey)
        assert.deepStrictEqual([yield* logIn(url), yield* logIn(url, { otp: codeOf(ada.secret, 30_000) })], [400, 200])
        return (yield* status(both)).output
      })
    )
    assert.include(rotated, `no longer needed, except for older backups: ${firstId}`)

    const [, secondId] = /all secrets have the key (\w+)/.exec(rotated)!
    yield* rookery("start", 1, new RegExp(`needs the encryption key ${secondId}, but no key is set.*forget-key`), {
      PORT: "0"
    })
    yield* rookery(`secrets forget-key ${secondId}`, 0, /authenticator apps \(1\): their people need a recovery code/)
    yield* serving(
      {},
      Effect.fnUntraced(function*(url) {
        assert.deepStrictEqual([yield* logIn(url), yield* logIn(url, { otp: ada.recoveryCode })], [400, 200])
      })
    )
  }), 600_000)
