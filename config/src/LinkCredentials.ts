/**
 * Users and passwords with which a datacenter's processes connect to their own NATS server, for the links to other
 * datacenters. They are in a separate file, because they differ in each datacenter while the topology is the same.
 */
import { Effect, Schema } from "effect"
import * as JsonFile from "./JsonFile.ts"
import * as TextFile from "./TextFile.ts"
import * as TlsFiles from "./TlsFiles.ts"

const Word = Schema.String.check(Schema.isPattern(/^[^\s:@/]{1,256}$/))
const User = Schema.Struct({ user: Word, password: Word })

export const LinkCredentials = Schema.Struct({
  /** The user that may publish for this datacenter. */
  own: User,
  /** For each other datacenter, by name: the user that may read its messages and send it requests. */
  others: Schema.Record(Schema.String, User),
  tls: Schema.optionalKey(TlsFiles.TlsFiles)
})
export type LinkCredentials = typeof LinkCredentials.Type

const format = {
  setting: "LINK_CREDENTIALS",
  schema: LinkCredentials,
  keys: [LinkCredentials, User, TlsFiles.TlsFiles].flatMap(({ fields }) => Object.keys(fields))
}

const FORM = '{"own": {"user", "password"}, "others": {NAME: {"user", "password"}}}'

/**
 * Reads the file. `others` are the datacenters that need a user. Fails with a readable reason, which contains no
 * secrets.
 */
export const read = (file: string, others: ReadonlyArray<string>): Effect.Effect<LinkCredentials, string> =>
  Effect.gen(function*() {
    const decoding = JsonFile.decode(format, yield* TextFile.read(file))
    const credentials = yield* Effect.mapError(decoding, (reason) => `it is not of the form ${FORM}: ${reason}`)
    const missing = others.filter((name) => !Object.hasOwn(credentials.others, name))
    if (missing.length > 0) return yield* Effect.fail(`it has no user for ${missing.join(", ")}`)
    return credentials
  })

/** Like `read`, and checks the files for TLS. */
export const load = (file: string, others: ReadonlyArray<string>): Effect.Effect<LinkCredentials, string> =>
  Effect.gen(function*() {
    const credentials = yield* read(file, others)
    return credentials.tls === undefined ? credentials : { ...credentials, tls: yield* TlsFiles.check(credentials.tls) }
  })
