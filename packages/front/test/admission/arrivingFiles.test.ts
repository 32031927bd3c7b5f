/** Where uploads are before they are processed, and that each gives its space back. */
import { assert, it } from "@effect/vitest"
import { Effect, Fiber, Latch, Logger } from "effect"
import { randomBytes } from "node:crypto"
import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import type { IncomingMessage } from "node:http"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { PassThrough } from "node:stream"
import * as ArrivingFiles from "../../src/http/input/ArrivingFiles.ts"
import * as Upload from "../../src/http/input/Upload.ts"

const newFolder = Effect.acquireRelease(
  Effect.sync(() => mkdtempSync(join(tmpdir(), "arriving-"))),
  (folder) => Effect.sync(() => rmSync(folder, { recursive: true }))
)

const reserve = { diskReserveMegabytes: 0 }
const fullDisk = { reserve: { diskReserveMegabytes: 2 ** 40 } }
const senderOf = (account: number) => ({ account: BigInt(account), takeBytes: () => true })
const limits = { fileBytesMax: 600_000, fieldBytesMax: 200_000, bufferedBytesMax: 1_500_000 }
const [a, b] = [randomBytes(600_000), randomBytes(400_000)]
const part = (name: string) => `--x\r\ncontent-disposition: form-data; name="${name}"; filename="f"\r\n\r\n`
const body = Buffer.concat([part("a"), a, "\r\n", part("b"), b, "\r\n--x--\r\n"].map((one) => Buffer.from(one)))

const requestOf = (pieceBytes = 65_536, sentBytes = body.length): IncomingMessage => {
  const stream = new PassThrough({ objectMode: true })
  for (let at = 0; at < sentBytes; at += pieceBytes) stream.write(body.subarray(at, at + pieceBytes))
  const headers = { "content-type": "multipart/form-data; boundary=x", "content-length": body.length }
  if (sentBytes === body.length) stream.end()
  return Object.assign(stream, { headers, socket: new PassThrough() }) as unknown as IncomingMessage
}

const isIntact = ({ files }: Upload.Uploaded) => Effect.succeed(a.equals(files.get("a")!) && b.equals(files.get("b")!))

it.live("files arrive intact and are counted, however much of them the disk takes", () =>
  Effect.gen(function*() {
    const folder = yield* newFolder
    for (
      const [change, isAllOnDisk] of [
        [{ totalBytesMax: 1_000_000 }, true],
        [{ totalBytesMax: 300_000 }, false],
        [{ folder: join(folder, "missing") }, false],
        [fullDisk, false]
      ] as const
    ) {
      const uploads = Upload.make({ ...limits, storage: { folder, reserve, ...change } })
      for (const pieceBytes of [1_400, 16_384, 65_536, 140_000, body.length]) {
        const taken: Array<number> = []
        const sender = { account: 1n, takeBytes: (bytes: number) => taken.push(bytes) > 0 }
        assert.isTrue(yield* uploads.read(requestOf(pieceBytes), ["a", "b"], sender, isIntact))
        assert.strictEqual(taken.length === 1, isAllOnDisk)
        assert.isAtLeast(taken.reduce((sum, bytes) => sum + bytes), 1_000_000)
      }
      const refused = uploads.read(requestOf(), ["a", "b"], { account: 1n, takeBytes: () => false }, isIntact)
      assert.strictEqual((yield* Effect.flip(refused)).status, 503)
    }
  }))

it.live("uploads that the disk does not take wait for memory, and stay within its limit", () =>
  Effect.gen(function*() {
    const folder = yield* newFolder
    for (const change of [{ totalBytesMax: 2_000_000 }, { folder: join(folder, "missing") }, fullDisk]) {
      const uploads = Upload.make({ ...limits, storage: { folder, reserve, ...change } })
      const all = [1_400, 16_384, 65_536, 65_536, 140_000, body.length, body.length].map((pieceBytes, n) =>
        uploads.read(requestOf(pieceBytes), ["a", "b"], senderOf(n), isIntact)
      )
      assert.notInclude(yield* Effect.all(all, { concurrency: "unbounded" }), false)
    }
  }).pipe(Effect.provide(Logger.layer([]))))

it.live("without a disk, an upload waits with its body unread, and gets 503 when the time is over", () =>
  Effect.gen(function*() {
    const uploads = Upload.make({ ...limits, waitMillisMax: 200, storage: fullDisk })
    const holds = Latch.makeUnsafe()
    const first = yield* Effect.forkChild(
      uploads.read(requestOf(), ["a", "b"], senderOf(1), () => Effect.andThen(holds.open, Effect.never))
    )
    yield* holds.await
    const request = requestOf(16_384)
    let [read, readInWait] = [0, Infinity]
    // The last change of the deadline ends the wait. The rest of a refused body is discarded.
    const sender = { ...senderOf(2), addMillis: () => void (readInWait = read) }
    request.pause().on("data", ({ length }) => read += length)
    assert.strictEqual((yield* Effect.flip(uploads.read(request, ["a", "b"], sender, isIntact))).status, 503)
    assert.isBelow(readInWait, body.length / 2)
    yield* Fiber.interrupt(first)
    assert.isTrue(yield* uploads.read(requestOf(), ["a", "b"], senderOf(2), isIntact))
  }))

it.live("without a disk, a stalled upload gets 408 when another waits for its memory", () =>
  Effect.gen(function*() {
    const uploads = Upload.make({ ...limits, waitMillisMax: 12_000, storage: fullDisk })
    const holds = Latch.makeUnsafe()
    const takeBytes = () => {
      holds.openUnsafe()
      return true
    }
    const stalled = yield* Effect.forkChild(
      Effect.flip(uploads.read(requestOf(65_536, 150_000), ["a", "b"], { account: 1n, takeBytes }, isIntact))
    )
    yield* holds.await
    assert.isTrue(yield* uploads.read(requestOf(), ["a", "b"], senderOf(2), isIntact))
    assert.strictEqual((yield* Effect.timeout(Fiber.join(stalled), 12_000)).status, 408)
  }))

it.live("a client that leaves while it waits for memory gives back its place and its disk space", () =>
  Effect.gen(function*() {
    const uploads = Upload.make({ ...limits, storage: { folder: yield* newFolder, reserve, totalBytesMax: 1_000_000 } })
    const sender = { account: 1n, takeBytes: () => true }
    const holds = Latch.makeUnsafe()
    const first = yield* Effect.forkChild(
      uploads.read(requestOf(), ["a", "b"], sender, () => Effect.andThen(holds.open, Effect.never))
    )
    yield* holds.await
    for (let i = 0; i < 7; i++) {
      const request = requestOf()
      request.socket.once("newListener", () => request.socket.destroy())
      assert.strictEqual((yield* Effect.flip(uploads.read(request, ["a", "b"], sender, isIntact))).status, 400)
    }
    yield* Fiber.interrupt(first)
    assert.isTrue(yield* uploads.read(requestOf(), ["a", "b"], sender, isIntact))
  }))

it.live("files are freed only on request, and never after a failure", () =>
  Effect.gen(function*() {
    const read = <A, E>(freesFiles: boolean, use: (uploaded: Upload.Uploaded) => Effect.Effect<A, E>) =>
      Upload.make({ ...limits, freesFiles }).read(requestOf(), ["a", "b"], { account: 1n, takeBytes: () => true }, use)
    assert.isTrue(yield* read(true, isIntact))
    assert.lengthOf((yield* read(true, Effect.succeed)).files.get("a")!, 0)
    assert.isTrue(yield* isIntact(yield* read(false, Effect.succeed)))
    assert.isTrue(yield* isIntact((yield* Effect.flip(read(true, Effect.fail))) as Upload.Uploaded))
  }))

it.live("arriving bytes extend the deadline, up to a limit", () =>
  Effect.gen(function*() {
    for (const [waitMillisMax, expected] of [[120_000, 62_500], [30_000, 30_000]] as const) {
      const added: Array<number> = []
      const sender = { account: 1n, takeBytes: () => true, addMillis: (millis: number) => void added.push(millis) }
      yield* Upload.make({ ...limits, waitMillisMax }).read(requestOf(), ["a", "b"], sender, isIntact)
      // The last two are for the wait for memory.
      assert.strictEqual(added.slice(0, -2).reduce((sum, millis) => sum + millis, 0), expected)
    }
  }))

it.live("a file has no name that a crash could leave, and can be closed during a write", () =>
  Effect.flatMap(newFolder, (folder) =>
    Effect.promise(async () => {
      const newFile = ArrivingFiles.make({ folder, reserve, totalBytesMax: a.length })
      const [aborted, next] = [newFile(() => {}), newFile(() => assert.fail("kept in memory"))]
      await Promise.all([aborted.add(a), aborted.close()])
      await next.add(a)
      assert.isEmpty(readdirSync(folder))
      assert.isTrue(a.equals(await next.load()))
    })))

it.live.runIf(process.platform === "linux")(
  "a work folder in memory is used only without a media folder",
  () =>
    Effect.gen(function*() {
      assert.strictEqual(yield* ArrivingFiles.chooseFolder("/dev/shm", "media"), "media")
      assert.strictEqual(yield* ArrivingFiles.chooseFolder("/dev/shm", undefined), "/dev/shm")
    })
)

it.live("a folder that cannot be written is logged, with the cause", () =>
  Effect.gen(function*() {
    const lines = []
    const uploads = Upload.make({ ...limits, storage: { folder: join(yield* newFolder, "missing"), reserve } })
    yield* uploads.read(requestOf(), ["a", "b"], { account: 1n, takeBytes: () => true }, isIntact).pipe(
      Effect.provide(Logger.layer([Logger.make(({ message }) => void lines.push(String(message)))]))
    )
    assert.match(lines.join(), /VIDEO_WORK_FOLDER.*ENOENT/)
  }))
