/** Runs the doctor in this process, with an environment of its own. */
import * as Doctor from "@rookery/cluster/doctor/Doctor"
import * as Report from "@rookery/cluster/doctor/Report"
import { ConfigProvider, Effect } from "effect"
import { readdir } from "node:fs/promises"
import { type AddressInfo, createServer, type Socket } from "node:net"
import * as Program from "../cluster/Program.ts"

export type Environment = Readonly<Record<string, string>>

/** By default, the data folder is a new one. `line` returns the output for a check, with single spaces. */
export const examine = Effect.fnUntraced(function*(env: Environment, options: Doctor.Options = {}) {
  const provider = ConfigProvider.fromEnv({ env: { DATA_DIR: yield* Program.folder, ...env } })
  const results = yield* Effect.provideService(Doctor.run(options), ConfigProvider.ConfigProvider, provider)
  const lines = results.map((result) => Report.linesOf(result).replaceAll(/[ \n]+/g, " "))
  return {
    lines,
    line: (name: string) => lines[results.findIndex((result) => result.name === name)] ?? `no check "${name}"`,
    failures: lines.filter((line) => line.startsWith("failure"))
  }
}, Effect.scoped)

export const filesIn = (folder: string) => Effect.promise(() => readdir(folder, { recursive: true }))

/** Starts a TCP server until the scope closes. Returns its port. */
export const listen = (onSocket: (socket: Socket) => void) =>
  Effect.gen(function*() {
    const sockets = new Set<Socket>()
    const server = createServer((socket) => onSocket(sockets.add(socket) && socket.on("error", () => socket.destroy())))
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        server.close()
        for (const socket of sockets) socket.destroy()
      })
    )
    yield* Effect.callback<void>((resume) => void server.listen(0, "127.0.0.1", () => resume(Effect.void)))
    return (server.address() as AddressInfo).port
  })
