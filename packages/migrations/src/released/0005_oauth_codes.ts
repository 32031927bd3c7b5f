/** Browser logins, authorization codes, and profile settings. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `challenge` is the PKCE challenge (S256). A used code stays until the sweep, so that a second use is detected. */
const codes = `
CREATE TABLE oauth_codes (
  code_hash text PRIMARY KEY,
  app_id bigint NOT NULL REFERENCES oauth_apps ON DELETE CASCADE,
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  redirect_uri text NOT NULL,
  challenge text,
  scopes text NOT NULL,
  expires_at timestamptz NOT NULL,
  used_at timestamptz
)`

/** The code that produced a token. If the code is used again, its tokens are found by it. */
const tokensOfCode = [
  "ALTER TABLE oauth_tokens ADD COLUMN code_hash text",
  "CREATE INDEX oauth_tokens_code ON oauth_tokens (code_hash) WHERE code_hash IS NOT NULL"
]

const logins = `
CREATE TABLE oauth_logins (
  login_hash text PRIMARY KEY,
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  expires_at timestamptz NOT NULL
)`

const byTime = [
  "CREATE INDEX oauth_codes_expiry ON oauth_codes (expires_at)",
  "CREATE INDEX oauth_logins_expiry ON oauth_logins (expires_at)",
  "CREATE INDEX oauth_codes_account ON oauth_codes (account)",
  "CREATE INDEX oauth_logins_account ON oauth_logins (account)"
]

/** `fields` is a list of `{"name", "value"}`. The defaults apply to new posts. */
const profile = `
ALTER TABLE accounts
  ADD COLUMN discoverable boolean NOT NULL DEFAULT true,
  ADD COLUMN fields jsonb NOT NULL DEFAULT '[]',
  ADD COLUMN default_privacy text NOT NULL DEFAULT 'public',
  ADD COLUMN default_sensitive boolean NOT NULL DEFAULT false,
  ADD COLUMN default_language text`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const statements = [codes, ...tokensOfCode, logins, ...byTime, profile]
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
