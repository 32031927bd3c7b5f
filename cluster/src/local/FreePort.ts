/**
 * Finds a free loopback port for a member. A member must know its address before it listens, so it cannot use port 0.
 */
import { Effect } from "effect"
import { createServer } from "node:net"

/** Below the kernel's range for outgoing connections and above the servers' ports, so that ports stay free. */
const FIRST_PORT = 12_000
const LAST_PORT = 19_999
const ATTEMPTS_MAX = 50

/**
 * A port looks free until its member listens, a second later. So each worker of the tests, with the programs that it
 * starts, has its own part of the range.
 */
const worker = process.env["VITEST_POOL_ID"]
const parts = worker === undefined ? 1 : 4
const portsOfPart = (LAST_PORT - FIRST_PORT + 1) / parts
const firstOfPart = FIRST_PORT + Number(worker ?? 0) % parts * portsOfPart

export const isFree = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const probe = createServer()
    probe.once("error", () => resolve(false))
    probe.listen(port, "127.0.0.1", () => probe.close(() => resolve(true)))
  })

/** Ports that this process has handed out. A port is not yet in use until its member listens. */
const usedPorts = new Set<number>()

const find = async (): Promise<number> => {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
    const port = firstOfPart + Math.floor(Math.random() * portsOfPart)
    if (usedPorts.has(port)) continue
    usedPorts.add(port)
    if (await isFree(port)) return port
  }
  throw new Error(`no free port found between ${FIRST_PORT} and ${LAST_PORT}`)
}

export const findFreePort: Effect.Effect<number> = Effect.promise(find)

const opsAbove = 1_000
const portMax = 65_535

/** Chooses the ports of a program before it listens, since it publishes addresses that contain them. */
export const withPorts = <C extends { readonly port: number; readonly opsPort: number | undefined }>(
  configuration: C
): Effect.Effect<C & { readonly opsPort: number }> =>
  Effect.gen(function*() {
    const { opsPort, port } = configuration
    const ops = opsPort ?? (port === 0 || port + opsAbove > portMax ? 0 : port + opsAbove)
    const known = (wanted: number) => wanted === 0 ? findFreePort : Effect.succeed(wanted)
    return { ...configuration, port: yield* known(port), opsPort: yield* known(ops) }
  })
