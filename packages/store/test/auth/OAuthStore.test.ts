/** Codes work once, and only for the app that they were created for. Logins expire on time. */
import { assert, layer } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { knownPlacesMax, OAuthStore } from "../../src/auth/OAuthStore.ts"
import { sweep } from "../../src/db/Sweep.ts"
import * as Database from "../Database.ts"

const far = Date.now() + 600_000

let names = 0

const makeApp = Effect.gen(function*() {
  const oauth = yield* OAuthStore
  const clientId = `client ${++names}`
  return yield* oauth.createApp({
    clientId,
    secretHash: "s",
    name: "app",
    website: null,
    redirectUris: ["app:/cb"],
    scopes: "read"
  })
})

/** Creates a code for a new app, and the matching redemption. */
const makeCode = (account: AccountId, expiresAt = far) =>
  Effect.gen(function*() {
    const oauth = yield* OAuthStore
    const app = yield* makeApp
    const bound = { codeHash: `code ${++names}`, appId: app.id, redirectUri: "app:/cb", challenge: "challenge" }
    yield* oauth.createCode({ ...bound, account, scopes: "read write", expiresAt })
    return { ...bound, tokenHash: `token ${names}`, createdAt: 1_700_000_000_000 }
  })

layer(Database.layer, { excludeTestServices: true })("OAuthStore", (it) => {
  it.effect("exchanges a code for a token", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      const fits = yield* makeCode(ann.id)
      assert.deepStrictEqual(yield* oauth.redeem(fits), { _tag: "Granted", account: ann.id, scopes: "read write" })
      const { appId, createdAt, tokenHash } = fits
      assert.deepInclude(yield* oauth.token(tokenHash), {
        tokenHash,
        appId,
        account: ann.id,
        scopes: "read write",
        createdAt
      })
    }))

  it.effect("refuses a request that does not match the code, and the code stays valid", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      const fits = yield* makeCode(ann.id)
      const other = yield* makeApp
      const wrong = [
        { appId: other.id },
        { redirectUri: "app:/cb/" },
        { challenge: "other" },
        { challenge: null },
        { codeHash: "none" }
      ]
      for (const part of wrong) assert.deepStrictEqual(yield* oauth.redeem({ ...fits, ...part }), { _tag: "Refused" })
      assert.isUndefined(yield* oauth.token(fits.tokenHash))
      assert.strictEqual((yield* oauth.redeem(fits))._tag, "Granted")
    }))

  it.effect("revokes the token if the code is used again", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      const fits = yield* makeCode(ann.id)
      yield* oauth.redeem(fits)
      const again = { ...fits, tokenHash: `${fits.tokenHash} again` }
      const other = yield* makeApp
      assert.deepStrictEqual(yield* oauth.redeem({ ...again, appId: other.id }), { _tag: "Refused" })
      assert.isDefined(yield* oauth.token(fits.tokenHash))
      assert.deepStrictEqual(yield* oauth.redeem(again), { _tag: "Reused", revoked: [fits.tokenHash] })
      assert.deepStrictEqual(
        [yield* oauth.token(fits.tokenHash), yield* oauth.token(again.tokenHash)],
        [undefined, undefined]
      )
    }))

  it.effect("creates one token if the code arrives many times at once", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      const fits = yield* makeCode(ann.id)
      const all = Array.from({ length: 8 }, (_, n) => oauth.redeem({ ...fits, tokenHash: `${fits.tokenHash}/${n}` }))
      const answers = yield* Effect.all(all, { concurrency: "unbounded" })
      assert.strictEqual(answers.filter((answer) => answer._tag === "Granted").length, 1)
    }))

  it.effect("creates no token for an expired code or a suspended account", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      assert.deepStrictEqual(yield* oauth.redeem(yield* makeCode(ann.id, Date.now() - 1)), { _tag: "Refused" })
      const fits = yield* makeCode(ann.id)
      yield* Database.suspend(ann)
      assert.deepStrictEqual(yield* oauth.redeem(fits), { _tag: "Refused" })
    }))

  it.effect("knows who is logged in until the logout, the expiry or a suspension", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const ann = yield* Database.account()
      yield* oauth.createLogin("login", ann.id, far)
      yield* oauth.createLogin("late", ann.id, Date.now() - 1)
      assert.deepStrictEqual(
        [yield* oauth.login("login"), yield* oauth.login("late"), yield* oauth.login("none")],
        [ann.id, undefined, undefined]
      )
      yield* Database.suspend(ann)
      assert.isUndefined(yield* oauth.login("login"))
      yield* Database.suspend(ann, false)
      yield* oauth.endLogin("login")
      assert.isUndefined(yield* oauth.login("login"))
    }))

  it.effect("deletes tokens, codes, logins and known places when a new password is set", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const [ann, bob] = [yield* Database.account(), yield* Database.account()]
      const [used, unused, others] = [yield* makeCode(ann.id), yield* makeCode(ann.id), yield* makeCode(bob.id)]
      yield* oauth.redeem(used)
      yield* oauth.redeem(others)
      yield* oauth.createLogin("browser", ann.id, far)
      yield* oauth.rememberPlaces(ann.id, ["phone"])
      assert.isTrue(yield* oauth.setPassword(ann.id, "new hash"))
      assert.deepStrictEqual(
        [yield* oauth.token(used.tokenHash), yield* oauth.login("browser")],
        [undefined, undefined]
      )
      assert.deepStrictEqual(yield* oauth.redeem(unused), { _tag: "Refused" })
      assert.strictEqual((yield* oauth.knownPlaces(ann.id, ["phone"])).size, 0)
      assert.strictEqual((yield* (yield* AccountStore).credentials(ann.username))?.passwordHash, "new hash")
      assert.isDefined(yield* oauth.token(others.tokenHash))
      assert.isFalse(yield* oauth.setPassword(1n as AccountId, "new hash"))
    }))

  it.effect("remembers the newest networks and devices of an account, until 180 days after their last login", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const sql = yield* SqlClient.SqlClient
      const [ann, bob] = [yield* Database.account(), yield* Database.account()]
      const known = (...places: ReadonlyArray<string>) =>
        Effect.map(oauth.knownPlaces(ann.id, places), (found) => [...found].sort())
      yield* oauth.rememberPlaces(ann.id, ["phone", "home"])
      yield* oauth.rememberPlaces(bob.id, ["work"])
      assert.deepStrictEqual(yield* known("phone", "home", "work"), ["home", "phone"])
      yield* sql`UPDATE known_places SET seen_at = now() - interval '179 days' WHERE place_hash = 'home'`
      yield* sql`UPDATE known_places SET seen_at = now() - interval '181 days' WHERE place_hash = 'phone'`
      yield* sweep({ notificationDays: 90 })
      assert.deepStrictEqual(yield* known("phone", "home"), ["home"])
      yield* Effect.forEach(
        Array.from({ length: knownPlacesMax }),
        (_, n) => oauth.rememberPlaces(ann.id, [`new ${n}`])
      )
      assert.deepStrictEqual(yield* known("home", "new 0", "new 1"), ["new 0", "new 1"])
      yield* oauth.rememberPlaces(ann.id, ["new 0"])
      yield* oauth.rememberPlaces(ann.id, ["newest"])
      assert.deepStrictEqual(yield* known("new 0", "new 1", "newest"), ["new 0", "newest"])
    }))

  it.effect("deletes expired logins, and codes a day after they expired", () =>
    Effect.gen(function*() {
      const oauth = yield* OAuthStore
      const sql = yield* SqlClient.SqlClient
      yield* sql`DELETE FROM oauth_codes`
      yield* sql`DELETE FROM oauth_logins`
      const ann = yield* Database.account()
      yield* makeCode(ann.id, Date.now() - 86_400_000 - 1_000)
      yield* makeCode(ann.id, Date.now() - 86_400_000 + 60_000)
      yield* oauth.createLogin("over", ann.id, Date.now() - 1)
      yield* oauth.createLogin("on", ann.id, far)
      assert.strictEqual((yield* sweep({ notificationDays: 90 })).expired, 2)
      assert.strictEqual(yield* oauth.login("on"), ann.id)
    }))
})
