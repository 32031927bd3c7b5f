/** Judges whether the connections to a server are private. */
import { isIP } from "node:net"
import { type Finding, ok, warning } from "./Check.ts"

/** An empty name and a path stand for Unix sockets. */
export const isLocal = (host: string): boolean =>
  ["", "localhost", "::1", "[::1]"].includes(host.toLowerCase()) || host.startsWith("/") ||
  (isIP(host) === 4 && host.startsWith("127."))

export const local: Finding = ok("not needed on this machine")

/** Call it only after a connection has worked: that was the check of the certificate. */
export const judge = (hosts: ReadonlyArray<string>, isEncrypted: boolean, howToEncrypt: string): Finding => {
  if (isEncrypted) return ok("encrypted")
  return hosts.every(isLocal)
    ? local
    : warning("not encrypted", `${howToEncrypt}, unless nobody else can read this network`)
}
