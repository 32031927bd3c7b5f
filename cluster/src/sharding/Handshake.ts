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

/** Stops at the first wrong byte, since a peer's message may be shorter than `expected`. */
const receives = async (socket: Socket, expected: Buffer): Promise<boolean> => {
  for (const byte of expected) if ((await read(socket, 1))[0] !== byte) return false
  return true
}

/** Both sides return whether the peer has proved the secret. */
export const make = (secret: Redacted.Redacted, serialization: RpcSerialization.RpcSerialization["Service"]) => {
  // Members of the previous release expect exactly these bytes.
  const hello = Buffer.from(
    serialization.makeUnsafe().encode([{ _tag: "Ack", requestId: "rookery-hello" }, { _tag: "Ping" }])!
  )
  const proofOf = (side: "caller" | "listener", nonces: ReadonlyArray<Buffer>, address: string): Buffer =>
    createHmac("sha256", Redacted.value(secret)).update(side).update(Buffer.concat(nonces)).update(address).digest()

  /** `address` is the listener's name in the cluster. */
  const asCaller = async (socket: Socket, address: string): Promise<boolean> => {
    socket.write(hello)
    if (!(await receives(socket, challenge))) return false
    const own = randomBytes(BYTES)
    const nonces = [await read(socket, BYTES), own]
    socket.write(Buffer.concat([own, proofOf("caller", nonces, address)]))
    return timingSafeEqual(await read(socket, BYTES), proofOf("listener", nonces, address))
  }

  const asListener = async (socket: Socket, address: string): Promise<boolean> => {
    if (!(await receives(socket, hello))) return false
    const own = randomBytes(BYTES)
    socket.write(Buffer.concat([challenge, own]))
    const nonces = [own, await read(socket, BYTES)]
    if (!timingSafeEqual(await read(socket, BYTES), proofOf("caller", nonces, address))) return false
    socket.write(proofOf("listener", nonces, address))
    return true
  }

  return { asCaller, asListener }
}
