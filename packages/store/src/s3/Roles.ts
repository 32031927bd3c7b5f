/**
 * Fetches the temporary credentials of a role from the platform. The SDK's providers take the metadata service's
 * address only from the environment and `~/.aws`, never from our settings, and hide why that service failed.
 */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Option, Redacted, Schema } from "effect"
import { readFile } from "node:fs/promises"
import { textOf } from "./Xml.ts"

/** Platforms rotate the token files, so each request reads the file again. */
export type Role =
  /** Kubernetes with a service account: STS trades the account's token for credentials. */
  | {
    readonly kind: "web identity"
    readonly url: string
    readonly roleArn: string
    readonly sessionName: string
    readonly tokenFile: string
  }
  /** ECS, and EKS Pod Identity. */
  | {
    readonly kind: "container"
    readonly url: string
    readonly token?: Redacted.Redacted | undefined
    readonly tokenFile?: string | undefined
  }
  /** EC2, with version 2 of the metadata service. */
  | { readonly kind: "instance"; readonly url: string }

/** The temporary credentials of a role. */
export interface Temporary {
  readonly accessKeyId: string
  readonly secretAccessKey: string
  readonly sessionToken: string
  /** Milliseconds since 1970. */
  readonly expiresAt: number
}

const requestMillisMax = 3_000
const reasonMax = 300

const fetchText = async (url: string, request: RequestInit): Promise<string> => {
  const response = await fetch(url, { ...request, redirect: "error", signal: AbortSignal.timeout(requestMillisMax) })
  const text = await response.text()
  if (response.ok) return text
  throw new Error(`status ${response.status}: ${(textOf(text, "Message") ?? text).slice(0, reasonMax)}`)
}

const CredentialsResponse = Schema.Struct({
  AccessKeyId: Schema.NonEmptyString,
  SecretAccessKey: Schema.NonEmptyString,
  Token: Schema.NonEmptyString,
  Expiration: Schema.String
})
type CredentialsResponse = typeof CredentialsResponse.Type

/** The decoders return an Option, since a parse error would quote the secrets. */
const decode = Schema.decodeUnknownOption(CredentialsResponse)
const decodeJson = Schema.decodeUnknownOption(Schema.fromJsonString(CredentialsResponse))

const readToken = async (file: string): Promise<string> => (await readFile(file, "utf8")).trim()

const fetchCredentials = async (role: Role): Promise<Option.Option<CredentialsResponse>> => {
  switch (role.kind) {
    case "web identity": {
      const body = new URLSearchParams({
        Action: "AssumeRoleWithWebIdentity",
        Version: "2011-06-15",
        RoleArn: role.roleArn,
        RoleSessionName: role.sessionName,
        WebIdentityToken: await readToken(role.tokenFile)
      })
      const xml = await fetchText(role.url, { method: "POST", body })
      return decode({
        AccessKeyId: textOf(xml, "AccessKeyId"),
        SecretAccessKey: textOf(xml, "SecretAccessKey"),
        Token: textOf(xml, "SessionToken"),
        Expiration: textOf(xml, "Expiration")
      })
    }
    case "container": {
      const { token, tokenFile } = role
      const authorization = tokenFile === undefined ? token && Redacted.value(token) : await readToken(tokenFile)
      return decodeJson(await fetchText(role.url, { headers: authorization === undefined ? {} : { authorization } }))
    }
    case "instance": {
      const lifetime = { "x-aws-ec2-metadata-token-ttl-seconds": "60" }
      const token = await fetchText(`${role.url}/latest/api/token`, { method: "PUT", headers: lifetime })
      const headers = { "x-aws-ec2-metadata-token": token }
      const roles = `${role.url}/latest/meta-data/iam/security-credentials/`
      return decodeJson(await fetchText(roles + (await fetchText(roles, { headers })).trim(), { headers }))
    }
  }
}

/** Fails with an error that names the kind of role, the host that was asked, and the reason. */
export const assume = (role: Role): Promise<Temporary> =>
  fetchCredentials(role).then((found) => {
    const answer = Option.getOrUndefined(found)
    const expiresAt = Date.parse(answer?.Expiration ?? "")
    if (answer === undefined || Number.isNaN(expiresAt)) throw new Error("the answer contains none")
    const { AccessKeyId: accessKeyId, SecretAccessKey: secretAccessKey, Token: sessionToken } = answer
    return { accessKeyId, secretAccessKey, sessionToken, expiresAt }
  }).catch((cause: unknown) => {
    // Without a `cause`, since logs show only the innermost error.
    throw new Error(`no credentials for the ${role.kind} role from ${new URL(role.url).host}: ${reasonOf(cause)}`)
  })
