/**
 * Listens on one port with several sockets. Node accepts one connection of each socket in a turn of the event loop. A
 * busy front has 25 turns a second or fewer. With a single socket, new clients waited for seconds, and the kernel
 * refused some.
 *
 * A surge opens a thousand connections in its first second, for which eight sockets are too few. Sockets that share a
 * port do not notice another process of the same user on it, so the port is first probed without sharing.
 */
import { Context, Effect } from "effect"
import { type AddressInfo, BlockList, createServer, type ListenOptions, type Server } from "node:net"

/** Number of sockets. Only on Linux do they share the connections evenly. */
const socketsMax = process.platform === "linux" ? 64 : 1

/**
 * Maximum connections that wait to be accepted, over all sockets. The kernel drops further ones, and their clients
 * retry after a second.
 */
const waitingMax = 2_048

/** Node's HTTP server does not pass on the option `blockList`, but reads the property. */
type WithBlockList = Server & { blockList?: BlockList }

/**
 * Closes connections from refused addresses before Node makes a `Socket` for them. A flood would make 10,000 sockets a
 * second, and everybody would wait while they are collected. Call it before `open`.
 */
export const refuseEarly = (server: WithBlockList, isRefused: (address: string) => boolean): void => {
  server.blockList = Object.assign(new BlockList(), { check: isRefused })
}

const listen = (server: Server, options: ListenOptions): Effect.Effect<Server, Error> =>
  Effect.callback((resume) => {
    const onError = (cause: Error) => resume(Effect.fail(cause))
    server.once("error", onError)
    server.listen(options, () => {
      server.off("error", onError)
      resume(Effect.succeed(server))
    })
  })

const close = (server: Server): Effect.Effect<void> =>
  Effect.callback((resume) => void server.close(() => resume(Effect.void)))

/** Returns the port. Fails if another process uses it. Sockets that share a port do not notice that by themselves. */
export const findPort = (host: string, port: number): Effect.Effect<number, Error> =>
  Effect.gen(function*() {
    const server = yield* listen(createServer(), { host, port })
    const found = (server.address() as AddressInfo).port
    yield* close(server)
    return found
  })

/** True if other fronts are meant to listen on the same port. The process that starts them has probed it. */
export const IsPortShared = Context.Reference<boolean>("@rookery/front/http/Listeners/IsPortShared", {
  defaultValue: () => false
})

/** A second address to listen on. The fronts that share a port each have their own, by which a proxy chooses one. */
export const ExtraHost = Context.Reference<string | undefined>("@rookery/front/http/Listeners/ExtraHost", {
  defaultValue: () => undefined
})

/** Returns all servers that accept connections for `server`, itself included. Close all of them. */
export const open = (
  server: WithBlockList,
  host: string,
  port: number
): Effect.Effect<ReadonlyArray<Server>, Error> => {
  if (socketsMax === 1) return Effect.map(listen(server, { host, port, backlog: waitingMax }), (only) => [only])
  return Effect.gen(function*() {
    const found = (yield* IsPortShared) ? port : yield* findPort(host, port)
    const shared = { port: found, backlog: waitingMax / socketsMax, reusePort: true }
    const extraHost = yield* ExtraHost
    const hosts = extraHost === undefined ? [host] : [host, extraHost]
    const others = Array.from({ length: hosts.length * socketsMax - 1 }, () =>
      // The same options as in Node's HTTP server.
      createServer(
        { allowHalfOpen: true, noDelay: true, blockList: server.blockList },
        (socket) => void server.emit("connection", socket)
      ))
    const all = [server, ...others]
    return yield* Effect.forEach(all, (one, i) => listen(one, { ...shared, host: hosts[i % hosts.length] })).pipe(
      Effect.onError(() => Effect.forEach(all.filter(({ listening }) => listening), close))
    )
  })
}
