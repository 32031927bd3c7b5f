/** Starts an empty Redis for one baseline. */
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import { Effect } from "effect"
import { temporaryFolder } from "../harness/TemporaryFolder.ts"
import * as RespClient from "./RespClient.ts"

/** Starts Redis with additional arguments. It stops when the scope ends, and its data is deleted. */
export const start = (args: ReadonlyArray<string> = []) =>
  Effect.flatMap(temporaryFolder, (folder) => RedisServer.start({ folder, args }))

/** Opens a connection until the scope ends. */
export const connect = (port: number) =>
  Effect.acquireRelease(
    Effect.promise(() => RespClient.open(port)),
    (client) => Effect.sync(client.close)
  )
