/** Checks certificates and keys at the start. Otherwise a wrong file would only show as a link that never connects. */
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { Effect, Result, Schema } from "effect"
import { createPrivateKey, X509Certificate } from "node:crypto"
import { existsSync } from "node:fs"
import { readFile } from "node:fs/promises"
import * as CertificateChecks from "./CertificateChecks.ts"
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

/** Warns of parameters in a URL of Postgres that have no effect, missing files, and unchecked certificates. */
export const warnOfIgnored = (databaseUrl: string | undefined, setting = "DATABASE_URL"): Effect.Effect<void> => {
  const url = Result.getOrUndefined(PostgresUrl.parse(databaseUrl ?? ""))
  if (url === undefined) return Effect.void
  const { cert, rootCert } = url.tls
  const gap = CertificateChecks.gapOf(url)
  const unchecked = gap === undefined ? [] : [`${gap.problem}: ${gap.fix}`]
  const missing = Object.entries({ sslrootcert: rootCert === "system" ? undefined : rootCert, sslcert: cert })
    .filter(([, path]) => path !== undefined && !existsSync(path))
    .map(([name, path]) => `no file is read for ${name}, since ${path} does not exist`)
  return Effect.forEach([...url.warnings, ...missing, ...unchecked], (text) => warnOnce(`${setting}: ${text}`), {
    discard: true
  })
}
