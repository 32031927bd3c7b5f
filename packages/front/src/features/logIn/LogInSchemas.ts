/** Describes ways to log in. */
import { lockoutNamesMax } from "@rookery/store/logIn/LogInStore"
import {
  about,
  Count,
  entity,
  Flag,
  Id,
  list,
  object,
  oneOf,
  optional,
  orNull,
  Text,
  Time,
  Url
} from "../../http/Output.ts"
import { uses } from "./sso/Requirement.ts"

export const LogInMethods = entity("LogInMethods", "How the caller can log in", () => ({
  methods: list(object({
    id: Id,
    type: oneOf(["totp", "passkey", "sso"]),
    name: Text,
    needs_password: about(optional(Flag), "Whether a passkey is only a second factor"),
    created_at: Time,
    last_used_at: orNull(Time)
  })),
  recovery_codes_left: Count,
  second_factor_required: Flag,
  has_password: Flag,
  password_use: about(oneOf(uses), "What a password is good for. It is `everything` unless single sign-on is required"),
  linked: about(Flag, "Whether I have linked or used my identity since the provider got its issuer and client id"),
  confirmed: about(Flag, "Whether the provider has just confirmed the caller"),
  passkey_origin: about(orNull(Url), "Where passkeys work"),
  provider: orNull(object({ name: Text, issuer: Url }))
}))

export const AddedFactor = entity("AddedFactor", "What follows from a new second factor", () => ({
  recovery_codes: about(orNull(list(Text)), "Ten codes if it is the first one, which also ends all other log-ins")
}))

export const SingleSignOn = entity("SingleSignOn", "The settings of single sign-on", () => ({
  redirect_uri: about(Url, "The provider must know it"),
  provider: orNull(object({ name: Text, issuer: Url, client_id: Text, admits_everybody: Flag, required: Flag }))
}))

const people = () =>
  object({ count: Count, usernames: about(list(Text), `At most ${lockoutNamesMax} of them, the staff first`) })

export const Lockouts = entity("Lockouts", "Who could not log in after a change of single sign-on", () => ({
  locked_out: about(people(), "They have no password or passkey, and are linked to another issuer"),
  must_link: about(people(), "Their password or passkey would only lead to linking, for which they need an identity"),
  silent_datacenters: about(list(Text), "These did not answer, so their people are not counted")
}))
