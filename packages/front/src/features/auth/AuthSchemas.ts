/** Describes apps and tokens. */
import { about, Count, each, entity, Id, list, oneOf, orNull, Text, Url } from "../../http/Output.ts"

export const Application = entity("Application", "A registered client", () => ({
  id: Id,
  name: Text,
  website: orNull(Text),
  scopes: list(Text),
  redirect_uris: list(Text),
  redirect_uri: about(Text, "The same, one in each line"),
  vapid_key: about(Text, "The server's public key for Web Push")
}))

export const CredentialApplication = entity("CredentialApplication", "A new client, with its secret", () => ({
  ...Application.fields(),
  client_id: Text,
  client_secret: about(Text, "It is not shown again"),
  client_secret_expires_at: about(Count, "0 for never")
}))

export const Token = entity("Token", "An access token. It works until it is revoked", () => ({
  access_token: Text,
  token_type: oneOf(["Bearer"]),
  scope: about(Text, "Scopes, separated by spaces"),
  created_at: about(Count, "Seconds since 1970")
}))

export const UserInfo = entity("UserInfo", "The caller, as claims of OpenID Connect", () => ({
  ...each(["iss", "sub", "profile", "picture"], Url),
  name: Text,
  preferred_username: Text
}))
