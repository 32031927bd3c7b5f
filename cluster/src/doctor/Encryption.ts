/** Judges whether the connections to a server are private. */
import { isLocal } from "@rookery/config/CertificateChecks"
import { type Finding, ok, warning } from "./Check.ts"

export { isLocal }

export const local: Finding = ok("not needed on this machine")

/** Call it only after a connection has worked: that was the check of the certificate. */
export const judge = (hosts: ReadonlyArray<string>, isEncrypted: boolean, howToEncrypt: string): Finding => {
  if (isEncrypted) return ok("encrypted")
  return hosts.every(isLocal)
    ? local
    : warning("not encrypted", `${howToEncrypt}, unless nobody else can read this network`)
}
