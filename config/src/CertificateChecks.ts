/** Finds URLs of Postgres that ask for TLS but do not prove which server answers. Release 0.2 always checked. */
import type * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { existsSync } from "node:fs"
import { isIP } from "node:net"

/** An empty name and a path stand for Unix sockets. */
export const isLocal = (host: string): boolean =>
  ["", "localhost", "::1", "[::1]"].includes(host.toLowerCase()) || host.startsWith("/") ||
  (isIP(host) === 4 && host.startsWith("127."))

export const isOnThisMachine = ({ hosts }: PostgresUrl.PostgresUrl): boolean =>
  hosts.every(({ address = "", name }) => isLocal(name) && isLocal(address))

/** Says what is not checked, and what to write instead. Undefined if all is checked, or nothing needs to be. */
export const gapOf = (url: PostgresUrl.PostgresUrl): { readonly problem: string; readonly fix: string } | undefined => {
  const { isModeGiven, mode, rootCert } = url.tls
  if (isModeGiven !== true || mode === "disable" || mode === "verify-full" || isOnThisMachine(url)) return undefined
  // Without the file that it names, Node's certificates are trusted, and the name is checked too.
  if (rootCert !== undefined && !existsSync(rootCert) && (mode === "require" || mode === "verify-ca")) return undefined
  const problem = mode === "verify-ca" || (mode === "require" && rootCert !== undefined)
    ? "does not check the host name in the server's certificate"
    : mode === "require"
    ? "does not check the server's certificate"
    : "allows connections without TLS, and without a check of the server's certificate"
  const authority = rootCert === undefined
    ? ", and for a private CA add sslrootcert=FILE or set NODE_EXTRA_CA_CERTS"
    : ""
  return { problem: `sslmode=${mode} ${problem}`, fix: `write sslmode=verify-full instead${authority}` }
}
