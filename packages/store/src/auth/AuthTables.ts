/** The tables of OAuth and of links that log in. */
import type { Tables } from "../catalog/Table.ts"

export const authTables: Tables = {
  account_keys: {
    purpose: "Links for password recovery, email confirmation and downloads.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "key_hash email", move: "endsWithLogin", download: "secret" }],
    technical: "account purpose expires_at"
  },
  oauth_apps: {
    purpose: "Registered OAuth clients.",
    bound: "forGood",
    split: "both",
    technical: "id client_id secret_hash name website redirect_uris scopes created_at"
  },
  oauth_codes: {
    purpose: "OAuth authorization codes.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "code_hash", move: "endsWithLogin", download: "secret" }],
    technical: "app_id account redirect_uri challenge scopes expires_at used_at"
  },
  oauth_logins: {
    purpose: "The cookies of the login page.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "login_hash", move: "endsWithLogin", download: "secret" }],
    technical: "account expires_at"
  },
  oauth_tokens: {
    purpose: "OAuth access tokens.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "app_id:app created_at device used_at:last_used_on", move: "endsWithLogin", download: "logins.json" },
      { columns: "token_hash", move: "endsWithLogin", download: "secret" }
    ],
    technical: "account scopes revoked_at code_hash"
  }
}
