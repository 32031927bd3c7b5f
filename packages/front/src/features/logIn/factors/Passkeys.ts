/** Registers and checks passkeys (WebAuthn). */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type LoginMethods, type Method, type NewMethod, pendingMinutes } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { AuthenticationResponseJSON, RegistrationResponseJSON } from "@simplewebauthn/server"
import { Effect, Option, Schema } from "effect"
import { isIP } from "node:net"
import type { Request } from "../../../http/Route.ts"
import * as Secrets from "../../auth/Secrets.ts"

interface Server {
  readonly publicUrl: string
}

/** Passkeys belong to a host name. */
export interface RelyingParty {
  readonly id: string
  readonly origin: string
}

const ownMachine = new Set(["127.0.0.1", "0.0.0.0", "[::1]", "[::]"])

/**
 * Browsers allow passkeys only for names with TLS, and for `localhost`. A server whose address is that of its own
 * machine has them under this name.
 */
export const partyOf = ({ publicUrl }: Server): RelyingParty | undefined => {
  const url = new URL(publicUrl)
  if (ownMachine.has(url.hostname)) url.hostname = "localhost"
  const { hostname: id, origin, protocol } = url
  const isName = isIP(id) === 0 && !id.startsWith("[")
  return id === "localhost" || (isName && protocol === "https:") ? { id, origin } : undefined
}

/** Whether passkeys work on the page that answers this request. */
export const areOffered = (server: Server, { headers }: Request): boolean => {
  const party = partyOf(server)
  return party !== undefined && (party.id !== "localhost" || headers.host?.split(":")[0] === party.id)
}

const bytesOf = (base64url: string) => new Uint8Array(Buffer.from(base64url, "base64url"))

const credentialsOf = (methods: ReadonlyArray<Method>) =>
  methods.filter(({ kind }) => kind === "passkey").map(({ secret }) => ({ id: secret, type: "public-key" }))

/** Anybody can register any credential id, but the server chooses the user handle. So nobody gets another's handle. */
const handleOf = (userHandle: string, id: string): string => Secrets.digest(`passkey ${userHandle} ${id}`)

const userHandleOf = (account: AccountId): string => Buffer.from(String(account)).toString("base64url")

/** The library takes long to load, and many servers never need it. */
const library = Effect.promise(() => import("@simplewebauthn/server"))

const timeout = pendingMinutes * 60_000

export const creationOptions = (
  party: RelyingParty,
  title: string,
  { id, username }: { readonly id: AccountId; readonly username: string },
  methods: ReadonlyArray<Method>
): Effect.Effect<{ readonly challenge: string }> =>
  Effect.flatMap(library, ({ generateRegistrationOptions }) =>
    Effect.promise(() =>
      generateRegistrationOptions({
        rpID: party.id,
        rpName: title,
        userID: bytesOf(userHandleOf(id)),
        userName: username,
        timeout,
        excludeCredentials: credentialsOf(methods),
        authenticatorSelection: { residentKey: "preferred", userVerification: "preferred" }
      })
    ))

/** The library checks the other fields. Credential ids have at most 1,023 bytes. */
const isCredential = Schema.is(Schema.Struct({
  id: Schema.String.check(Schema.isMaxLength(1_364)),
  response: Schema.Struct({ userHandle: Schema.optionalKey(Schema.NullOr(Schema.String)) })
}))

const credentialMax = 20_000

/** Reads a credential from its JSON text. */
const parse = (text: string): unknown => {
  const value = text.length > credentialMax ? undefined : Option.getOrUndefined(Option.liftThrowable(JSON.parse)(text))
  return isCredential(value) ? value : undefined
}

/** Returns the new passkey. Fails with the reason why it is refused. */
export const register = (
  party: RelyingParty,
  account: AccountId,
  challenge: string,
  text: string
): Effect.Effect<Omit<NewMethod, "name">, string> =>
  Effect.tryPromise({
    try: async () => {
      const response = parse(text) as RegistrationResponseJSON | undefined
      if (response === undefined) throw new Error("it is not the JSON of a credential")
      const { decodeAttestationObject } = await import("@simplewebauthn/server/helpers")
      const attestation = decodeAttestationObject(bytesOf(response.response.attestationObject))
      const isSelfSigned = attestation.get("fmt") === "packed" && attestation.get("attStmt").get("x5c") === undefined
      // We ask for no certificates. The library would fetch the revocation lists that they name.
      if (attestation.get("fmt") !== "none" && !isSelfSigned) throw new Error("it has an attestation")
      const { verifyRegistrationResponse } = await import("@simplewebauthn/server")
      const { registrationInfo } = await verifyRegistrationResponse({
        response,
        expectedChallenge: challenge,
        expectedOrigin: party.origin,
        expectedRPID: party.id,
        requireUserVerification: false
      })
      if (registrationInfo?.credential.id !== response.id) throw new Error("its signature or id is wrong")
      const { counter, id, publicKey } = registrationInfo.credential
      const handle = handleOf(userHandleOf(account), id)
      return {
        kind: "passkey" as const,
        secret: id,
        counter,
        publicKey: Buffer.from(publicKey).toString("base64url"),
        handle
      }
    },
    catch: (error) => error instanceof Error ? error.message : String(error)
  })

export type Assertion = AuthenticationResponseJSON

export const assertionOf = (text: string): Assertion | undefined => parse(text) as Assertion | undefined

export const handleIn = ({ id, response }: Assertion): string => handleOf(response.userHandle ?? "", id)

/** A passkey that replaces the password must check who holds it, by a PIN or a fingerprint. */
export type Use = "alone" | "second factor"

/** Returns the options of `navigator.credentials.get` as JSON. */
export const requestOptions = (
  party: RelyingParty,
  challenge: string,
  use: Use,
  methods: ReadonlyArray<Method> = []
): string =>
  JSON.stringify({
    rpId: party.id,
    challenge,
    timeout,
    allowCredentials: credentialsOf(methods),
    userVerification: use === "alone" ? "required" : "discouraged"
  })

/** Whether one of the account's passkeys has signed the challenge. */
export const verify = (
  { oauth, settings }: { readonly oauth: LoginMethods; readonly settings: Server },
  account: AccountId,
  challenge: string,
  use: Use,
  response: Assertion
): Effect.Effect<boolean, StoreError> =>
  Effect.gen(function*() {
    const party = partyOf(settings)
    const passkey = (yield* oauth.methods(account)).find(({ kind, secret }) =>
      kind === "passkey" && secret === response.id
    )
    if (party === undefined || passkey === undefined) return false
    const { verifyAuthenticationResponse } = yield* library
    // The library throws for everything that is wrong with a response.
    const checked = yield* Effect.option(Effect.tryPromise(() =>
      verifyAuthenticationResponse({
        response,
        expectedChallenge: challenge,
        expectedOrigin: party.origin,
        expectedRPID: party.id,
        requireUserVerification: use === "alone",
        credential: { id: passkey.secret, publicKey: bytesOf(passkey.publicKey!), counter: passkey.counter }
      })
    ))
    if (Option.isNone(checked) || !checked.value.verified) return false
    return yield* oauth.useMethod(passkey.id, checked.value.authenticationInfo.newCounter)
  })
