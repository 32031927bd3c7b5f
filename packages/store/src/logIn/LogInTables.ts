/** The tables of second factors and single sign-on. */
import type { Tables } from "../catalog/Table.ts"

export const logInTables: Tables = {
  known_places: {
    purpose: "Hashes of the devices and networks that a person has logged in from.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "place_hash seen_at", move: "endsWithLogin", download: "secret" }],
    technical: "account"
  },
  login_methods: {
    purpose: "Second factors, recovery codes, passkeys and identities for single sign-on.",
    bound: "perAccount",
    order: "id",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "kind name created_at used_at", move: "copied", download: "login_methods.json" },
      { columns: "secret public_key handle counter", move: "copied", download: "secret" }
    ],
    file: {
      name: "login_methods.json",
      about: "your second factors, passkeys and single sign-on, without their secrets"
    },
    technical: "id account failures blocked_until"
  },
  pending_logins: {
    purpose: "Logins that wait for a further step.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "data", move: "endsWithLogin", download: "secret" }],
    technical: "key_hash step holder_hash account expires_at"
  },
  sso_provider: {
    purpose: "The OpenID Connect provider.",
    bound: "fixed",
    technical: "single name issuer client_id client_secret admits_everybody required client_since secret_since"
  }
}
