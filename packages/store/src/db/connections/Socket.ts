/** Opens the socket to one address of a Postgres server. The driver's own TLS knows few of libpq's settings. */
import type { Host, Tls } from "@rookery/domain/servers/PostgresUrl"
import { once } from "node:events"
import { connect, isIP, type Socket } from "node:net"
import { connect as connectTls } from "node:tls"
import { tlsOptions } from "./Credentials.ts"

export interface Endpoint {
  readonly host: Host
  /** An IP address, or the path of a Unix socket. */
  readonly address: string
}

/** `offered`: TLS if the server has it. */
export type Encryption = "none" | "offered" | "required"

/** The server has TLS, but the handshake failed. */
export class HandshakeFailed extends Error {}

const sslRequest = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47])
/** Idle time until TCP checks that the server's machine is still there. */
const keepAliveMillis = 15_000

export const isUnixSocket = ({ address }: Endpoint): boolean => address.startsWith("/")

/** Waits for an event. Fails if the socket fails or closes first. */
const next = async (socket: Socket, event: string): Promise<ReadonlyArray<unknown>> => {
  const closed = once(socket, "close").then(() => Promise.reject(new Error("Connection closed unexpectedly")))
  return Promise.race([once(socket, event), closed])
}

const hasTls = async (socket: Socket): Promise<boolean> => {
  socket.write(sslRequest)
  const answer = String((await next(socket, "data"))[0])
  // More than one byte could be text that somebody in between wants us to take for encrypted.
  if (answer !== "S" && answer !== "N") {
    throw new Error("the server did not answer the request for TLS as Postgres does")
  }
  return answer === "S"
}

const encrypt = async (raw: Socket, { name }: Host, tls: Tls): Promise<Socket> => {
  const socket = connectTls({
    ...await tlsOptions(tls),
    socket: raw,
    host: name,
    ...(tls.sendsName && isIP(name) === 0 ? { servername: name } : {}),
    ALPNProtocols: ["postgresql"]
  })
  await next(socket.on("error", () => {}), "secureConnect").catch((cause: unknown) => {
    throw new HandshakeFailed("the TLS handshake failed", { cause })
  })
  return socket
}

/** `signal` ends the attempt, but not a socket that was returned. Errors of that socket also show as its `close`. */
export const open = async (
  endpoint: Endpoint,
  tls: Tls,
  encryption: Encryption,
  signal: AbortSignal
): Promise<Socket> => {
  const { address, host } = endpoint
  const raw = isUnixSocket(endpoint)
    ? connect({ path: address })
    : connect({
      host: address,
      port: host.port,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: keepAliveMillis
    })
  const abort = () => void raw.destroy()
  signal.addEventListener("abort", abort)
  try {
    await next(raw.on("error", () => {}), "connect")
    if (encryption === "none") return raw
    if (tls.isDirect || await hasTls(raw)) return await encrypt(raw, host, tls)
    if (encryption === "offered") return raw
    throw new Error("the server has no TLS, but the URL requires it")
  } catch (error) {
    abort()
    throw error
  } finally {
    signal.removeEventListener("abort", abort)
  }
}
