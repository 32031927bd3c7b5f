/** Checks certificates and keys at the start. Otherwise a wrong file would only show as a link that never connects. */
import { Effect, Schema } from "effect"
import { createPrivateKey, X509Certificate } from "node:crypto"
import { readFile } from "node:fs/promises"
import { warnOnce } from "./JsonFile.ts"
import * as Paths from "./Paths.ts"

/** Paths of PEM files. */
export const TlsFiles = Schema.Struct({
  ca: Schema.optionalKey(Schema.String),
  cert: Schema.optionalKey(Schema.String),
  key: Schema.optionalKey(Schema.String)
})
export type TlsFiles = typeof TlsFiles.Type

/** Returns the first certificate. TLS would skip a later one that is cut off, so all are parsed. */
const certificateIn = (pem: string): X509Certificate => {
  const [first] = pem.split(/(?=-----BEGIN (?:TRUSTED )?CERTIFICATE-----)/)
    .filter((part) => /^-----BEGIN (?:TRUSTED )?CERTIFICATE/.test(part))
    .map((part) => new X509Certificate(part))
  if (first === undefined) throw new Error("no certificate")
  return first
}

const read = <A>(name: keyof TlsFiles, path: string | undefined, what: string, parse: (pem: string) => A) =>
  Effect.gen(function*() {
    if (path === undefined) return undefined
    const where = `tls.${name}, ${path}`
    const pem = yield* Effect.tryPromise({
      try: () => readFile(path, "utf8"),
      catch: (cause) => `${where}: ${Paths.failureOf(path, cause)}`
    })
    return yield* Effect.try({
      try: () => parse(pem),
      catch: () => `${where}: it is not a complete ${what} in PEM format, saved as ASCII`
    })
  })

/** Returns the paths with `~` expanded. Fails with the reason. */
export const check = (given: TlsFiles): Effect.Effect<TlsFiles, string> =>
  Effect.gen(function*() {
    const files: TlsFiles = Object.fromEntries(Object.entries(given).map(([name, path]) => [name, Paths.expand(path)]))
    yield* read("ca", files.ca, "certificate", certificateIn)
    const certificate = yield* read("cert", files.cert, "certificate", certificateIn)
    const key = yield* read("key", files.key, "private key without a passphrase", (pem) => createPrivateKey(pem))
    if (certificate === undefined && key === undefined) return files
    if (certificate === undefined || key === undefined) {
      return yield* Effect.fail('tls needs both "cert" and "key", or neither')
    }
    return certificate.checkPrivateKey(key) ? files : yield* Effect.fail("tls.key is not the key of tls.cert")
  })

/** Hosts of Postgres hand out URLs that name certificate files. Our driver ignores those without a word. */
export const warnOfIgnored = (databaseUrl: string | undefined): Effect.Effect<void> => {
  const given = ["sslrootcert", "sslcert", "sslkey"].filter((name) =>
    URL.parse(databaseUrl ?? "")?.searchParams.has(name)
  )
  if (given.length === 0) return Effect.void
  return warnOnce(`DATABASE_URL: no file is read for ${given.join(", ")}; name your own CA in NODE_EXTRA_CA_CERTS`)
}
