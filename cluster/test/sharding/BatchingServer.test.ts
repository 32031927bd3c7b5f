import * as NodeSocket from "@effect/platform-node/NodeSocket"
import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect, Fiber, Option } from "effect"
import { SocketServer } from "effect/socket"
import { connect, type Socket as NetSocket } from "node:net"
import { text } from "node:stream/consumers"
import * as BatchingServer from "../../src/sharding/BatchingServer.ts"

const onLoopback = BatchingServer.layer({ host: "127.0.0.1", port: 0 })

/** Everything that a client receives until the server closes the connection. */
const received = (port: number) => Effect.promise(() => text(connect(port, "127.0.0.1")))

const portOf = ({ address }: SocketServer.SocketServer["Service"]): number => {
  if (address._tag === "UnixPathAddress") throw new Error("the server listens on a path")
  return address.port
}

/** Writes twice, and returns how much of it still waits at the end of the turn. */
const answerTwice = (connection: NetSocket) => {
  connection.write("one,")
  connection.write("two")
  const waiting = connection.writableLength
  connection.end()
  return waiting
}

describe("BatchingServer", () => {
  it.live("holds writes until the end of the turn, and loses none", () =>
    Effect.gen(function*() {
      const server = yield* SocketServer.SocketServer
      const waiting = yield* Deferred.make<number>()
      const answer = Effect.flatMap(
        Effect.serviceOption(NodeSocket.NetSocket),
        (connection) => Deferred.succeed(waiting, answerTwice(Option.getOrThrow(connection)))
      )
      yield* Effect.forkScoped(server.run(() => answer))
      const client = yield* Effect.forkScoped(received(portOf(server)))
      assert.strictEqual(yield* Deferred.await(waiting), "one,two".length)
      assert.strictEqual(yield* Fiber.join(client), "one,two")
    }).pipe(Effect.scoped, Effect.provide(onLoopback)))
})
