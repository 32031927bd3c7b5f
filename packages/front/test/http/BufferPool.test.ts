import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { createServer, request } from "node:http"
import { type AddressInfo, connect } from "node:net"
import * as Answer from "../../src/http/Answer.ts"
import * as BufferPool from "../../src/http/BufferPool.ts"
import * as Writer from "../../src/http/Writer.ts"

const pageBytes = 120_000

/** A server that answers `/N` with a page of the byte N. */
const server = Effect.acquireRelease(
  Effect.promise(async () => {
    const created = createServer((incoming, response) => {
      const body = BufferPool.acquire(pageBytes).fill(Number(incoming.url!.slice(1)))
      Writer.answer(response, Answer.page(body), incoming.method === "HEAD")
    })
    await new Promise<void>((resolve) => created.listen(0, "127.0.0.1", resolve))
    return created
  }),
  (created) => Effect.promise(() => new Promise<void>((resolve) => {
    created.closeAllConnections()
    created.close(() => resolve())
  }))
)

/** Reads a page slowly, in parts, while other pages are sent. */
const read = (port: number, byte: number) =>
  Effect.promise(() => new Promise<Buffer>((resolve, reject) => {
    request({ host: "127.0.0.1", port, path: `/${byte}` }, (response) => {
      const parts: Array<Buffer> = []
      response.on("data", (part: Buffer) => {
        parts.push(part)
        response.pause()
        setImmediate(() => response.resume())
      })
      response.on("end", () => resolve(Buffer.concat(parts)))
    }).on("error", reject).end()
  }))

describe("the buffer pool", () => {
  it("gives a released buffer to one caller, even if it was released twice", () => {
    const one = BufferPool.acquire(40_000)
    const other = BufferPool.acquire(40_000)
    assert.notStrictEqual(one.buffer, other.buffer)
    BufferPool.release(one)
    BufferPool.release(one)
    const [again, third] = [BufferPool.acquire(41_000), BufferPool.acquire(40_000)]
    assert.strictEqual(again.buffer, one.buffer)
    assert.notStrictEqual(third.buffer, one.buffer)
    assert.deepStrictEqual([again.length, third.length], [41_000, 40_000])
  })

  it("does not take small buffers, very large ones, or buffers from other places", () => {
    for (const bytes of [0, 4_000, 200_000]) {
      const page = BufferPool.acquire(bytes)
      BufferPool.release(page)
      assert.strictEqual(page.length, bytes)
    }
    const own = Buffer.alloc(40_000)
    BufferPool.release(own)
    assert.notStrictEqual(BufferPool.acquire(40_000).buffer, own.buffer)
  })

  it.live("needs one buffer for many answers in a row, and keeps those of answers that wait", () =>
    Effect.scoped(Effect.gen(function*() {
      const created = yield* server
      const { port } = created.address() as AddressInfo
      const bytes = Array.from({ length: 40 }, (_, n) => n + 130)
      const [held, used] = [[] as Array<() => void>, new Set()]
      let inUse
      created.removeAllListeners("request").on("request", (incoming, response) => {
        held.push(() => {
          const body = BufferPool.acquire(5_000).fill(Number(incoming.url!.slice(1)))
          used.add(body.buffer)
          Writer.answer(response, Answer.page(body), false)
        })
        if (held.length < bytes.length) return
        held.splice(0).forEach((answer) => answer())
        inUse = BufferPool.acquire(5_000)
      })
      const expected = bytes.map((byte) => Buffer.alloc(5_000, byte))
      assert.deepStrictEqual(yield* Effect.forEach(bytes, (byte) => read(port, byte), { concurrency: 40 }), expected)
      assert.strictEqual(used.size, 1)
      assert.notStrictEqual(BufferPool.acquire(5_000).buffer, inUse.buffer, "a late callback has released it again")

      // On one connection, each answer waits for the one before it.
      const socket = connect(port, "127.0.0.1")
      const last = (n) => n === bytes.length - 1 ? "connection: close\r\n" : ""
      socket.write(bytes.map((byte, n) => `GET /${byte} HTTP/1.1\r\nhost: a\r\n${last(n)}\r\n`).join(""))
      const all = Buffer.concat(yield* Effect.promise(() => socket.toArray()))
      assert.isTrue(Buffer.from(all.filter((byte) => byte >= 130)).equals(Buffer.concat(expected)))
    })))

  it.live("does not reuse the buffer of an answer before the client has read all of it", () =>
    Effect.scoped(Effect.gen(function*() {
      const { port } = (yield* server).address() as AddressInfo
      const bytes = Array.from({ length: 120 }, (_, n) => n + 1)
      const pages = yield* Effect.forEach(bytes, (byte) => read(port, byte), { concurrency: 16 })
      pages.forEach((page, n) => assert.isTrue(page.equals(Buffer.alloc(pageBytes, bytes[n])), `page ${n}`))
    })))
})
