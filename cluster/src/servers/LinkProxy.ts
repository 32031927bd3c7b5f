/**
 * A TCP proxy that simulates the network between two datacenters on one machine: latency, packet loss and cuts.
 *
 * `tc netem` would need root. Lost packets become the delays that TCP would cause. Congestion windows and the time to
 * open a connection are not modelled.
 */
import { Effect, type Scope } from "effect"
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net"
import * as LinkFlow from "./LinkFlow.ts"

export interface Options {
  /** Returns the address to connect to, for each new connection. If it returns undefined, the connection is closed. */
  readonly target: () => { readonly host: string; readonly port: number } | undefined
  readonly conditions: Conditions
  readonly random?: (() => number) | undefined
  /** Default: a free one. */
  readonly port?: number | undefined
}

/**
 * State of the network between two datacenters. All proxies between them share it, and it can change while they run.
 */
export interface Conditions {
  /** From the caller to the target, and back. */
  readonly forth: LinkFlow.LinkDirection
  readonly back: LinkFlow.LinkDirection
}

export interface LinkProxy {
  /** On loopback. */
  readonly port: number
}

/** Further connections are refused. */
const connectionsMax = 1_024

/** Runs until the scope ends. Then every connection is closed. */
export const start = (options: Options): Effect.Effect<LinkProxy, Error, Scope.Scope> =>
  Effect.map(Effect.acquireRelease(listen(options), ({ close }) => Effect.sync(close)), ({ server }) => ({
    port: (server.address() as AddressInfo).port
  }))

interface Listening {
  readonly server: Server
  readonly close: () => void
}

const listen = (options: Options): Effect.Effect<Listening, Error> =>
  Effect.callback((resume) => {
    const open = new Set<() => void>()
    // When one direction ends, the other must stay open.
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (caller) => {
      const end = carry(options, caller, () => open.delete(end))
      open.add(end)
    })
    server.maxConnections = connectionsMax
    server.once("error", (error) => resume(Effect.fail(error)))
    const close = () => {
      server.close()
      for (const end of open) end()
    }
    server.listen(options.port ?? 0, "127.0.0.1", () => resume(Effect.succeed({ server, close })))
  })

/**
 * Connects the caller to the target. Returns a function that closes both connections. `onEnd` runs when both have
 * closed.
 */
const carry = (options: Options, caller: Socket, onEnd: () => void): () => void => {
  const { conditions, random = Math.random } = options
  const target = options.target()
  if (target === undefined) {
    caller.on("error", () => {})
    caller.destroy()
    queueMicrotask(onEnd)
    return () => {}
  }
  const called = connect({ ...target, allowHalfOpen: true, noDelay: true })
  let isOver = false
  const end = () => {
    if (isOver) return
    isOver = true
    stopForth()
    stopBack()
    caller.destroy()
    called.destroy()
    onEnd()
  }
  // A reset is passed on without delay. It carries no data, and the connection ends anyway.
  for (const socket of [caller, called]) socket.on("error", end).on("close", end)
  const stopForth = LinkFlow.pump(caller, called, conditions.forth, conditions.back, random)
  const stopBack = LinkFlow.pump(called, caller, conditions.back, conditions.forth, random)
  return end
}
