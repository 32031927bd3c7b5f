/** Apps and keys as the owner sees them, with their descriptions. */
import * as Apps from "@rookery/domain/apps/Apps"
import type { App, AppKey } from "@rookery/store/apps/AppStore"
import { Record } from "effect"
import * as Output from "../../http/Output.ts"

export const key = ({ createdAt, expiresAt, id, kind, requestsPerMinute, scopes }: AppKey) => ({
  id,
  kind,
  scopes: scopes.split(" "),
  requests_per_minute: requestsPerMinute,
  expires_at: expiresAt?.toISOString() ?? null,
  created_at: createdAt.toISOString()
})

/** `keys` may include those of other apps. */
export const app = ({ createdAt, id, name, spreads, switches }: App, keys: ReadonlyArray<AppKey>) => ({
  id: String(id),
  name,
  spread_accounts: spreads === true,
  ...Record.map(Apps.switches, (_, name) => switches.includes(name)),
  created_at: createdAt.toISOString(),
  keys: keys.filter((one) => one.app === id).map(key)
})

const keyFields = () => ({
  id: Output.about(Output.Id, "No secret. A signed token has it as `kid`"),
  kind: Output.oneOf(Apps.keyKinds),
  scopes: Output.list(Output.Text),
  requests_per_minute: Output.orNull(Output.Count),
  expires_at: Output.orNull(Output.Time),
  created_at: Output.Time
})

const Key = Output.entity("AppKey", "A key of an app, without its secret", keyFields)

export const NewKey = Output.entity("NewAppKey", "A key that was just made", () => ({
  ...keyFields(),
  secret: Output.about(Output.Text, "The server key, or the private signing key as PKCS #8 in PEM. Shown only now")
}))

export const OwnApp = Output.entity("App", "An app that the owner has added, with accounts of its own", () => ({
  id: Output.Id,
  name: Output.Text,
  spread_accounts: Output.about(Output.Flag, "Whether its new accounts are spread over the cells of its site"),
  ...Record.map(Apps.switches, (effect) => Output.about(Output.Flag, `Whether ${effect}`)),
  created_at: Output.Time,
  keys: Output.list(Key)
}))
