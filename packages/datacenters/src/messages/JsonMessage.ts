/** Requests and answers between datacenters that are JSON. */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect, Schema } from "effect"

/** An id as text, since it may be larger than 2^53. */
export const Id = Schema.String.check(Schema.isPattern(/^\d{1,19}$/))

/** Ids that are text in the message, and numbers in the program. */
export const Account = Schema.BigIntFromString.pipe(Schema.decodeTo(Schema.toType(AccountId)))
export const Post = Schema.BigIntFromString.pipe(Schema.decodeTo(Schema.toType(PostId)))

export type Role = "runners" | "fronts"

/** One kind of request: its name in the NATS subject, and the codecs of request and answer. */
export interface RequestKind<Q, A> {
  readonly name: string
  readonly request: Schema.Codec<Q, string>
  readonly answer: Schema.Codec<A, string>
  /** Who answers, if the request changes nothing. Such a read fails at once during their outage (links/Health.ts). */
  readonly readsFrom?: Role | undefined
  /** Such a read is sent during an outage too, unless those who answer are frozen. */
  readonly worksWithoutDatabase?: boolean | undefined
}

/** Describes a kind of request by the fields of request and answer. */
export const kind = <Q extends Schema.Struct.Fields, A extends Schema.Struct.Fields>(
  name: string,
  request: Q,
  answer: A
) => ({
  name,
  request: Schema.fromJsonString(Schema.Struct(request)),
  answer: Schema.fromJsonString(Schema.Struct(answer))
})

/** Like `kind`, for reads. */
export const runnerRead: typeof kind = (...args) => ({ ...kind(...args), readsFrom: "runners" })
export const frontRead: typeof kind = (...args) => ({ ...kind(...args), readsFrom: "fronts" })

const utf8 = { encode: new TextEncoder(), decode: new TextDecoder() }

export const encodeText = <T>(codec: Schema.Codec<T, string>, value: T): string => Schema.encodeSync(codec)(value)

export const decodeText = <T>(codec: Schema.Codec<T, string>, text: string): Effect.Effect<T, string> =>
  Effect.mapError(Schema.decodeEffect(codec)(text), (error) => error.message.slice(0, 200))

/** Encodes our own request or answer. It must match the schema. */
export const encode = <T>(codec: Schema.Codec<T, string>, value: T): Uint8Array =>
  utf8.encode.encode(encodeText(codec, value))

/** Decodes a request or answer. Fails with a readable reason. */
export const decode = <T>(codec: Schema.Codec<T, string>, data: Uint8Array): Effect.Effect<T, string> =>
  decodeText(codec, utf8.decode.decode(data))
