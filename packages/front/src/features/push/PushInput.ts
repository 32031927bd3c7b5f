/** Reads and checks what a client sends about its push subscription. Nothing here contacts the endpoint. */
import * as Notification from "@rookery/domain/notifications/Notification"
import * as WebPush from "@rookery/domain/push/WebPush"
import { Effect, Schema } from "effect"
import { ECDH } from "node:crypto"
import { isIP } from "node:net"
import { invalid } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import * as AddressRule from "../../outgoing/AddressRule.ts"

const endpointMax = 2_048
const keyMax = 128
const publicKeyBytes = 65
const authBytesMin = 16

const Policy = Input.maybe(Input.orBlank(Schema.Literals(WebPush.policies)))
const Alerts = Schema.Struct(Object.fromEntries(Notification.kinds.map((kind) => [kind, Input.maybe(Input.Flag)])))

/** Clients send the policy in either place. */
export const decodeChoices = Input.decoder(Schema.Struct({
  policy: Policy,
  data: Input.maybe(Schema.Struct({ policy: Policy, alerts: Input.maybe(Alerts) }))
}))

/** Names one of the devices of an app's user. */
export const decodeEndpoint = Input.decoder(Schema.Struct({ endpoint: Input.maybe(Input.shortText(endpointMax)) }))

export const decodeDevice = Input.decoder(Schema.Struct({
  subscription: Schema.Struct({
    endpoint: Input.shortText(endpointMax),
    keys: Schema.Struct({ p256dh: Input.shortText(keyMax), auth: Input.shortText(keyMax) }),
    standard: Input.maybe(Input.Flag),
    with_token: Input.maybe(Input.Flag)
  })
}))

/** What the client has left out is undefined. Unknown alerts are ignored. */
export const choicesOf = (fields: Fields) =>
  Effect.map(decodeChoices(fields), ({ data, policy }) => {
    const alerts = data?.alerts ?? undefined
    return {
      alerts: alerts && Notification.kinds.filter((kind) => alerts[kind] === true),
      policy: data?.policy ?? policy ?? undefined
    }
  })

/** Takes both alphabets of Base64. A space is a `+` that a form did not escape. */
const bytesOf = (text: string): Buffer => Buffer.from(text.replaceAll(" ", "+"), "base64")

const isPublicKey = (bytes: Buffer): boolean => {
  try {
    return bytes.length === publicKeyBytes && bytes.equals(ECDH.convertKey(bytes, "prime256v1") as Buffer)
  } catch {
    return false
  }
}

/** The addresses of a host name are checked for each message. */
const problemOf = (endpoint: string, isAllowed: (address: string) => boolean): string | undefined => {
  const url = URL.parse(endpoint)
  if (url === null) return "must be a URL"
  const host = AddressRule.hostOf(url)
  return AddressRule.problemOf(url) ?? (isIP(host) === 0 || isAllowed(host) ? undefined : "must be a public address")
}

const refuse = (field: string, problem: string) =>
  Effect.fail(invalid(`Validation failed: subscription.${field}: ${problem}`))

export const deviceOf = Effect.fnUntraced(function*(fields: Fields, isAllowed: (address: string) => boolean) {
  const { endpoint, keys, standard, with_token } = (yield* decodeDevice(fields)).subscription
  const problem = problemOf(endpoint, isAllowed)
  const p256dh = bytesOf(keys.p256dh)
  const auth = bytesOf(keys.auth)
  if (problem !== undefined) return yield* refuse("endpoint", problem)
  if (!isPublicKey(p256dh)) return yield* refuse("keys.p256dh", "must be an uncompressed P-256 public key in Base64")
  if (auth.length < authBytesMin) return yield* refuse("keys.auth", `must be ${authBytesMin} bytes in Base64`)
  return {
    endpoint,
    p256dh: p256dh.toString("base64url"),
    auth: auth.toString("base64url"),
    standard: standard ?? false,
    withToken: with_token ?? true
  }
})
