/**
 * The first bytes of a connection between members. Both sides prove that they know the secret, without sending it:
 *
 * 1. The caller sends `hello`.
 * 2. The listener sends `challenge` and a nonce.
 * 3. The caller sends a nonce and its proof.
 * 4. The listener sends its proof.
 *
 * A proof is an HMAC of the side, both nonces and the listener's address. So it is useless on any other connection, and
 * a program that takes the port of a dead runner cannot relay it to another one.
 */
import { Redacted } from "effect"
import type { RpcSerialization } from "effect/rpc"
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto"
import type { Socket } from "node:net"

/** `absent` means that the peer does not know the handshake. Its bytes are then still unread. */
export type Proof = "right" | "wrong" | "absent"

/** Of a nonce, and of a proof. */
const BYTES = 32
const challenge = Buffer.from("rookery-challenge")

/** Rejects if the connection closes first. */
const read = (socket: Socket, count: number): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const attempt = () => {
      const bytes: Buffer | null = socket.read(count)
      if (bytes === null && !socket.destroyed) return
      socket.off("readable", attempt).off("close", attempt)
      if (bytes?.length === count) resolve(bytes)
      else reject(new Error("the connection closed during its handshake"))
    }
    socket.on("readable", attempt).on("close", attempt)
    attempt()
  })

/** Consumes `expected`, or nothing. It reads byte by byte, since another first message may be shorter. */
const skip = async (socket: Socket, expected: Buffer): Promise<boolean> => {
  for (let at = 0; at < expected.length; at++) {
    const byte = await read(socket, 1)
    if (byte[0] === expected[at]) continue
    socket.unshift(Buffer.concat([expected.subarray(0, at), byte]))
    return false
  }
  return true
}

export const make = (secret: Redacted.Redacted, serialization: RpcSerialization.RpcSerialization["Service"]) => {
  // These are ordinary messages. A listener of 0.10 ignores the first and answers the second.
  const hello = Buffer.from(
    serialization.makeUnsafe().encode([{ _tag: "Ack", requestId: "rookery-hello" }, { _tag: "Ping" }])!
  )
  const proofOf = (side: "caller" | "listener", nonces: ReadonlyArray<Buffer>, address: string): Buffer =>
    createHmac("sha256", Redacted.value(secret)).update(side).update(Buffer.concat(nonces)).update(address).digest()

  /** `address` is the listener's name in the cluster. */
  const asCaller = async (socket: Socket, address: string): Promise<Proof> => {
    socket.write(hello)
    if (!(await skip(socket, challenge))) return "absent"
    const own = randomBytes(BYTES)
    const nonces = [await read(socket, BYTES), own]
    socket.write(Buffer.concat([own, proofOf("caller", nonces, address)]))
    return timingSafeEqual(await read(socket, BYTES), proofOf("listener", nonces, address)) ? "right" : "wrong"
  }

  const asListener = async (socket: Socket, address: string): Promise<Proof> => {
    if (!(await skip(socket, hello))) return "absent"
    const own = randomBytes(BYTES)
    socket.write(Buffer.concat([challenge, own]))
    const nonces = [own, await read(socket, BYTES)]
    if (!timingSafeEqual(await read(socket, BYTES), proofOf("caller", nonces, address))) return "wrong"
    socket.write(proofOf("listener", nonces, address))
    return "right"
  }

  return { asCaller, asListener }
}
