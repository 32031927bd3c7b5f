/** Tests every kind of secret through its store: without a key, with one, across a rotation, and after a loss. */
import { assert, it } from "@effect/vitest"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { OAuthStore } from "../../src/auth/OAuthStore.ts"
import { readTables } from "../../src/backup/Layout.ts"
import { InstanceStore } from "../../src/instance/InstanceStore.ts"
import { PushStore } from "../../src/push/PushStore.ts"
import * as Columns from "../../src/secrets/Columns.ts"
import * as Keyring from "../../src/secrets/Keyring.ts"
import * as Rotation from "../../src/secrets/Rotation.ts"
import * as Secrets from "../../src/secrets/Secrets.ts"
import { SignUpStore } from "../../src/signUp/SignUpStore.ts"
import { WebhookStore } from "../../src/webhooks/WebhookStore.ts"
import { account, makeLayer } from "../Database.ts"

const [first, second] = [Redacted.make("first"), Redacted.make("second")]
const [firstId, secondId] = [first, second].map((key) => Keyring.make(key).current!.id) as [string, string]

const use = (keyring: Keyring.Keyring, active = keyring.current?.id ?? "") =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => {
    Secrets.attach(sql, keyring)
    return Rotation.activate(sql, active)
  })

/** Stores one secret of each kind, all with the word "hush". Returns the reads that must give them back. */
const fill = Effect.fnUntraced(function*(name: string) {
  const [oauth, push, instance] = [yield* OAuthStore, yield* PushStore, yield* InstanceStore]
  const { invitations } = yield* SignUpStore
  const [{ id }, secret] = [yield* account(), `hush ${name} 🐦`]
  const app = { clientId: name, secretHash: "s", name, website: null, redirectUris: [], scopes: "push" }
  const appId = (yield* oauth.createApp(app)).id
  yield* oauth.createToken({ tokenHash: name, appId, account: id, scopes: "push", createdAt: Date.now() })
  yield* oauth.addMethod(id, { kind: "totp", secret, name: "", counter: 0, publicKey: null, handle: null })
  yield* oauth.savePending(name, { step: "app", holderHash: "h", account: id, data: { secret } })
  const provider = { name, issuer: "https://id.example", clientId: "c", clientSecret: "hush", admitsEverybody: false }
  yield* oauth.setProvider(provider, { by: null, reason: "" })
  const mailServer = { host: "mail.example", port: 587, username: "u", password: "hush", sender: "a@mail.example" }
  yield* instance.saveMailServer(mailServer, { by: null, reason: "" })
  yield* instance.secrets(name, () => secret)
  yield* invitations.create({ account: id, code: secret, maxUses: null, note: "", expirySeconds: null })
  const device = { p256dh: "p", standard: true, serverKey: "k", language: "en", sealedToken: null, alerts: [] }
  yield* push.subscribe({ ...device, tokenHash: name, endpoint: secret, auth: secret, policy: "all" })
  const hooks = yield* WebhookStore
  const hook = { url: "https://hook.example", description: name, events: [], isEnabled: false, isPrivate: false }
  yield* hooks.create(hook, "hush", { by: null, reason: "" })
  const reads = [
    Effect.map(oauth.methods(id), ([method]) => method?.secret),
    Effect.map(oauth.pending(name), (pending) => pending?.data["secret"]),
    Effect.map(oauth.provider, (found) => found?.clientSecret.replace("hush", secret)),
    Effect.map(instance.mailServer, (found) => found?.password.replace("hush", secret)),
    Effect.map(instance.secrets(name, () => "new"), (all) => all.join()),
    Effect.map(invitations.list(id, { limit: 1 }), ([invitation]) => invitation?.code),
    Effect.map(hooks.receivers, (all) => all[0]?.secrets.join().replace("hush", secret)),
    Effect.map(push.ofToken(name), (found) => found?.endpoint),
    Effect.map(push.ofToken(name), (found) => found?.auth)
  ]
  assert.lengthOf(reads, Columns.all.length)
  const isWhole = Effect.map(
    Effect.all([...reads, Effect.map(Effect.suspend(() => invitations.byCode(secret)), (found) => found?.code)]),
    (found) => assert.deepStrictEqual([...new Set(found)], [secret])
  )
  return { id, reads, isWhole }
})

const tablesWithPlainText = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const queries = (yield* readTables).map(({ name }) => `SELECT '${name}' FROM "${name}" t WHERE t::text ~ 'hush\\y'`)
  return (yield* sql.unsafe(queries.join(" UNION ")).values).flat()
})

const versions = Effect.flatMap(SqlClient.SqlClient, (sql) => sql`SELECT * FROM replicated_rows ORDER BY 1, 2`)

it.live(
  "are encrypted, also those from before the key, and stay readable through a rotation and back",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const early = yield* fill("early")
      assert.sameMembers(yield* tablesWithPlainText, [...new Set(Columns.all.map(({ table }) => table))])
      assert.isEmpty(yield* Rotation.neededKeys)
      // More than one batch.
      yield* sql`INSERT INTO invitations (code, account) SELECT 'hush ' || n, 1 FROM generate_series(1, 600) n`
      const before = yield* versions
      yield* use(Keyring.make(first))
      yield* early.isWhole
      yield* Rotation.convert
      assert.deepStrictEqual(yield* versions, before)
      const late = yield* fill("late")
      const isWhole = Effect.andThen(early.isWhole, late.isWhole)
      assert.isEmpty(yield* tablesWithPlainText)
      yield* isWhole

      const [{ code }] = yield* sql`SELECT code FROM invitations LIMIT 1`
      assert.isUndefined(yield* (yield* SignUpStore).invitations.byCode(code))

      yield* use(Keyring.make(second, [first]))
      assert.sameMembers(yield* Rotation.neededKeys, [firstId, secondId])
      yield* isWhole
      yield* Rotation.convert
      assert.deepStrictEqual(yield* Rotation.neededKeys, [secondId])
      yield* use(Keyring.make(second))
      yield* isWhole
      const push = yield* PushStore
      const extra = yield* fill("extra")
      yield* push.removeGone((yield* push.ofToken("extra"))!)
      assert.isUndefined(yield* extra.reads.at(-1)!)

      yield* use(Keyring.make(undefined, [second]))
      yield* Rotation.convert
      yield* use(Keyring.none)
      yield* isWhole
      assert.isEmpty(yield* Rotation.neededKeys)
    }).pipe(Effect.provide(makeLayer())),
  120_000
)

it.live(
  "fail with the key's id if it is missing or a value was changed, and a lost key leaves second factors on",
  () =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* use(Keyring.make(first))
      const { id, reads } = yield* fill("one")
      for (const keyring of [Keyring.none, Keyring.make(second)]) {
        yield* use(keyring, firstId)
        for (const read of reads) {
          assert.include((yield* Effect.flip(read)).message, `needs the encryption key ${firstId}`)
        }
      }
      assert.lengthOf(yield* sql`SELECT FROM server_secrets`, 1)

      yield* use(Keyring.make(second, [first]))
      yield* sql`UPDATE sso_provider SET client_secret = (SELECT value FROM server_secrets)`
      assert.include((yield* Effect.flip(reads[2]!)).message, `is damaged: the encryption key ${firstId}`)

      yield* use(Keyring.none, firstId)
      yield* sql.withTransaction(Rotation.forget(firstId))
      assert.isEmpty(yield* Rotation.neededKeys)
      assert.deepStrictEqual(yield* sql`SELECT has_second_factor(${id}) AS has`, [{ has: true }])
      const [app, pending, , mailPassword, serverKey, code, hookSecret, endpoint] = yield* Effect.all(reads)
      assert.match(`${app} ${code}`, /^[A-Z2-7]{32} [0-9a-f]{24}$/)
      assert.match(hookSecret, /^whsec_/)
      assert.deepStrictEqual([pending, mailPassword, serverKey, endpoint], [undefined, "", "new", undefined])
    }).pipe(Effect.provide(makeLayer())),
  120_000
)

it("the stored format does not change", () => {
  assert.strictEqual(
    Keyring.decrypt(
      Keyring.make(first),
      "a.b",
      "rookery-encrypted:071562fc:FZofywHPW5HCqUCcTjrxzQ-7YmEYTF4OzrKsBpKebwY"
    ),
    "hush"
  )
})
