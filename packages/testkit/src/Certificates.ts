/** Makes certificates for tests of TLS, with the program `openssl`. They are valid for two days. */
import { Effect, type Scope } from "effect"
import { execFile } from "node:child_process"
import { mkdtemp, readFile, rm } from "node:fs/promises"
import { isIP } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { getCACertificates, setDefaultCACertificates } from "node:tls"
import { promisify } from "node:util"

/** A certificate and its key, as PEM texts and as files. Only the user of the tests can read the files. */
export interface Certificate {
  readonly cert: string
  readonly key: string
  readonly certFile: string
  readonly keyFile: string
}

export interface Authority extends Certificate {
  /** Signs a certificate for servers and clients with these host names or addresses. The first is its common name. */
  readonly issue: (...names: readonly [string, ...Array<string>]) => Effect.Effect<Certificate>
}

const run = promisify(execFile)

const create = async (stem: string, commonName: string, more: ReadonlyArray<string>): Promise<Certificate> => {
  const [certFile, keyFile] = [`${stem}.crt`, `${stem}.key`]
  const key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-keyout", keyFile]
  await run("openssl", ["req", "-x509", ...key, "-days", "2", "-subj", `/CN=${commonName}`, "-out", certFile, ...more])
  return { certFile, keyFile, cert: await readFile(certFile, "utf8"), key: await readFile(keyFile, "utf8") }
}

/** Makes a CA, whose own certificate is self-signed. All its files are deleted when the scope closes. */
export const makeAuthority: Effect.Effect<Authority, never, Scope.Scope> = Effect.gen(function*() {
  const folder = yield* Effect.acquireRelease(
    Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-certificates-"))),
    (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
  )
  const own = yield* Effect.promise(() => create(join(folder, "ca"), "Test CA", []))
  let issued = 0
  const issue: Authority["issue"] = (...names) => {
    const alternatives = names.map((name) => `${isIP(name) === 0 ? "DNS" : "IP"}:${name}`).join(",")
    const extensions = ["-addext", `subjectAltName=${alternatives}`, "-addext", "basicConstraints=CA:FALSE"]
    const signer = ["-CA", own.certFile, "-CAkey", own.keyFile]
    return Effect.promise(() => create(join(folder, String(++issued)), names[0], [...signer, ...extensions]))
  }
  return { ...own, issue }
})

/** Makes this process trust a CA until the scope closes, as NODE_EXTRA_CA_CERTS does. */
export const trust = ({ cert }: Certificate): Effect.Effect<void, never, Scope.Scope> =>
  Effect.asVoid(Effect.acquireRelease(
    Effect.sync(() => {
      const before = getCACertificates()
      setDefaultCACertificates([...before, cert])
      return before
    }),
    (before) => Effect.sync(() => setDefaultCACertificates(before))
  ))
