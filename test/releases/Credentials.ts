/** Ways to act as the owner and as an app's user, which work with a release and with today's code. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { importPKCS8, SignJWT } from "jose"
import { onDatabase } from "./OnDatabase.ts"

/** Links in answers must be the same in all versions, so the servers have a public address. */
export const publicUrl = "https://rookery.example"

export const allScopes = "read write follow push admin:read admin:write"

/** Call it before the account's first request. A command would cost the start of another process. */
export const makeOwner = (databaseUrl: string, username: string): Promise<unknown> =>
  Effect.runPromise(
    onDatabase(databaseUrl)(Effect.flatMap(
      SqlClient.SqlClient,
      (sql) => sql`UPDATE accounts SET admin = true, role = 'owner' WHERE username = ${username}`
    ))
  )

/** Signs a token as an app's server does. `key` is the answer that created the signing key. */
export const signedToken = async (key: { readonly id: string; readonly secret: string }, username: string) =>
  new SignJWT({ preferred_username: username, name: "Signed" })
    .setProtectedHeader({ alg: "ES256", kid: key.id })
    .setSubject(username)
    .setAudience(publicUrl)
    .setIssuedAt()
    .setExpirationTime("30m")
    .sign(await importPKCS8(key.secret, "ES256"))
