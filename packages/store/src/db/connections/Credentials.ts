/**
 * Reads the files that a URL names, or libpq's default files. It does so for each connection, so that renewed
 * certificates and passwords need no restart.
 */
import type { Host, PostgresUrl, Tls } from "@rookery/domain/servers/PostgresUrl"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { readFile, stat } from "node:fs/promises"
import { homedir } from "node:os"
import { join } from "node:path"
import { type ConnectionOptions, createSecureContext, getCACertificates } from "node:tls"

const readIfThere = (parameter: string, path: string): Promise<Buffer | undefined> =>
  readFile(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT" || cause.code === "ENOTDIR") return undefined
    throw new Error(`${parameter}: ${reasonOf(cause)}`)
  })

/** A service may run with a home folder that it must not enter, so a default file counts only if it can be read. */
const readNamed = (parameter: string, path: string | undefined, usual: string): Promise<Buffer | undefined> =>
  path === undefined
    ? readFile(join(homedir(), ".postgresql", usual)).catch(() => undefined)
    : readIfThere(parameter, path)

const clientIdentity = async (tls: Tls) => {
  const cert = tls.sendsCert ? await readNamed("sslcert", tls.cert, "postgresql.crt") : undefined
  if (cert === undefined) return {}
  const key = await readNamed("sslkey", tls.key, "postgresql.key")
  if (key === undefined) throw new Error("sslkey: the client certificate has no key file")
  return { cert, key, passphrase: tls.keyPassword }
}

/** Options for `tls.connect`, without those that name the server. */
export const tlsOptions = async (tls: Tls): Promise<ConnectionOptions> => {
  const isSystem = tls.rootCert === "system"
  const root = isSystem ? undefined : await readNamed("sslrootcert", tls.rootCert, "root.crt")
  if (root?.includes("CERTIFICATE-----") === false) throw new Error("sslrootcert: the file has no certificate in PEM")
  // libpq verifies nothing if the file is missing. We use Node's certificates then, as earlier releases did.
  const verifies = root !== undefined || tls.rootCert !== undefined || tls.mode.startsWith("verify")
  const checksName = tls.mode === "verify-full" || root === undefined && tls.rootCert !== undefined
  const crl = await readNamed("sslcrl", tls.crl, "root.crl")
  if (crl === undefined && tls.crl !== undefined) throw new Error(`sslcrl: ${tls.crl} does not exist`)
  const files = {
    ...await clientIdentity(tls),
    ca: isSystem ? [...getCACertificates("system"), ...getCACertificates("default")] : root,
    crl
  }
  try {
    return {
      secureContext: createSecureContext({ ...files, minVersion: tls.minVersion, maxVersion: tls.maxVersion }),
      rejectUnauthorized: verifies,
      ...(checksName ? {} : { checkServerIdentity: () => undefined })
    }
  } catch (cause) {
    // Without `cause`: messages show the innermost error, and OpenSSL's names no file.
    // eslint-disable-next-line preserve-caught-error
    throw new Error(`sslcert, sslkey, sslpassword or sslcrl cannot be used: ${reasonOf(cause)}`)
  }
}

/** Splits a line of the password file at each ":" that has no backslash before it. */
const fieldsOf = (line: string): ReadonlyArray<string> => {
  const fields = [""]
  for (let i = 0; i < line.length; i++) {
    if (line[i] === ":") fields.push("")
    else fields[fields.length - 1] += line[i] === "\\" && i + 1 < line.length ? line[++i]! : line[i]!
  }
  return fields
}

/** The password from the URL, or else from the password file. Like libpq, it skips a file that others may read. */
export const passwordFor = async (url: PostgresUrl, host: Host, user: string): Promise<string | undefined> => {
  if (url.password !== undefined) return url.password
  const path = url.passwordFile ?? join(homedir(), ".pgpass")
  const file = await stat(path).catch(() => undefined)
  if (file === undefined || (file.mode & 0o077) !== 0) return undefined
  const wanted = [host.name || "localhost", String(host.port), url.database ?? user, user]
  const lines = String(await readIfThere("passfile", path) ?? "").split(/\r?\n/).map(fieldsOf)
  return lines.find((fields) => wanted.every((value, i) => fields[i] === "*" || fields[i] === value))?.[4]
}
