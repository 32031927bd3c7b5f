/** Codes that people type: those of an authenticator app (TOTP, RFC 6238), and recovery codes. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { LoginMethods } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import { randomInt } from "node:crypto"
import { type ApiError, tooMany } from "../../../http/Errors.ts"
import * as Secrets from "../../auth/Secrets.ts"

const library = Effect.promise(() => import("otpauth"))

/** Returns a new secret, and what an authenticator app needs to store it. */
export const newTotp = (
  server: string,
  username: string
): Effect.Effect<{ readonly secret: string; readonly uri: string; readonly qr_code: string }> =>
  Effect.map(Effect.zip(library, Effect.promise(() => import("uqr"))), ([{ Secret, TOTP }, { renderSVG }]) => {
    const totp = new TOTP({ issuer: server, label: username, secret: new Secret({ size: 20 }) })
    const uri = totp.toString()
    const svg = Buffer.from(renderSVG(uri, { border: 4, pixelSize: 1 }))
    return { secret: totp.secret.base32, uri, qr_code: `data:image/svg+xml;base64,${svg.toString("base64")}` }
  })

const codeMax = 100

/** People copy codes with their spaces and hyphens, and some keyboards have wide digits. */
const normalize = (code: string): string =>
  code.slice(0, codeMax).normalize("NFKC").toLowerCase().replaceAll(/[\s-]/g, "")

const isTotp = (code: string): boolean => /^\d{6}$/.test(code)

/** Returns the time step of a right code. The steps before and after the current one count too, for slow clocks. */
export const stepOf = (secret: string, typed: string, at?: number): Effect.Effect<number | undefined> =>
  Effect.zipWith(library, Clock.currentTimeMillis, ({ Secret, TOTP }, now) => {
    const timestamp = at ?? now
    const token = normalize(typed)
    const delta = isTotp(token)
      ? TOTP.validate({ token, secret: Secret.fromBase32(secret), timestamp, window: 1 })
      : null
    return delta === null ? undefined : TOTP.counter({ timestamp }) + delta
  })

/** No two of these look alike. Four groups of six have 118 bits, so a fast hash is enough, and no limit is needed. */
const letters = "abcdefghjkmnpqrstuvwxyz23456789"
const recoveryCodes = 10

const group = (): string => Array.from({ length: 6 }, () => letters[randomInt(letters.length)]).join("")

export const newRecoveryCodes = (): {
  readonly codes: ReadonlyArray<string>
  readonly hashes: ReadonlyArray<string>
} => {
  const codes = Array.from({ length: recoveryCodes }, () => Array.from({ length: 4 }, group).join("-"))
  return { codes, hashes: codes.map((code) => Secrets.digest(normalize(code))) }
}

/** Uses up a code of either kind. Returns false if it is wrong or used. Fails with 429 after too many wrong ones. */
export const use = (
  store: LoginMethods,
  account: AccountId,
  typed: string
): Effect.Effect<boolean, ApiError | StoreError> =>
  Effect.gen(function*() {
    const code = normalize(typed)
    if (!isTotp(code)) return yield* store.useRecoveryCode(account, Secrets.digest(code))
    const totp = (yield* store.methods(account)).find(({ kind }) => kind === "totp")
    if (totp === undefined) return false
    const blockedUntil = yield* store.countGuess(totp.id)
    if (blockedUntil !== undefined) return yield* Effect.fail(tooMany(1, blockedUntil))
    const step = yield* stepOf(totp.secret, code)
    return step !== undefined && (yield* store.useMethod(totp.id, step))
  })
