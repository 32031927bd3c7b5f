/** An authenticator app (RFC 6238). It shares no code with the server. */
import { createHmac } from "node:crypto"

const base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"

/** Returns the code for a secret of 160 bits, now or some milliseconds from now. */
export const codeOf = (secret: string, later = 0): string => {
  const key = secret.split("").reduce((bits, letter) => bits * 32n + BigInt(base32.indexOf(letter)), 0n)
  const step = Math.floor((Date.now() + later) / 30_000)
  const mac = createHmac("sha1", Buffer.from(key.toString(16).padStart(40, "0"), "hex"))
    .update(step.toString(16).padStart(16, "0"), "hex").digest()
  return String((mac.readUInt32BE(mac[19]! & 0xf) & 0x7fff_ffff) % 1_000_000).padStart(6, "0")
}
