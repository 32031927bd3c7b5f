/**
 * Compresses with one zstd context for all answers. `zstdCompressSync` makes a stream and a context for each call, which
 * nearly doubles the time for a page. Keeping them needs members that are not part of Node's documented interface;
 * without these, each call gets its own.
 */
import { constants, createZstdCompress, zstdCompressSync } from "node:zlib"
import * as BufferPool from "./BufferPool.ts"

type Part = [bytes: Uint8Array, offset: number, length: number]

interface Context {
  readonly destroyed: boolean
  readonly _handle?: { readonly writeSync?: (...all: [flush: number, ...from: Part, ...to: Part]) => void } | null
  /** After a write: the free bytes of its output, and the unread ones of its input. */
  readonly _writeState?: Uint32Array
}

const options = { params: { [constants.ZSTD_c_compressionLevel]: 1 } }

/** Bytes that do not compress grow by less than this, up to a size of 1 MB. */
const growthMax = 4_096

/** Returns a function for bodies of up to `bytesMax`. Each result is a frame of its own, and may be from the pool. */
export const make = (bytesMax: number): (body: Uint8Array) => Uint8Array => {
  let kept: { readonly context: Context; readonly out: Buffer } | undefined
  let isUsable = true
  const open = () => ({
    // An error destroys the stream. The call is then repeated in the usual way, which throws if the cause remains.
    context: createZstdCompress(options).on("error", () => {}) as Context,
    out: Buffer.allocUnsafeSlow(bytesMax + growthMax)
  })
  const withKept = (body: Uint8Array): Uint8Array | undefined => {
    const { context, out } = kept ??= open()
    const { _handle: handle, _writeState: state } = context
    if (handle?.writeSync === undefined || state === undefined) return undefined
    handle.writeSync(constants.ZSTD_e_end, body, 0, body.length, out, 0, out.length)
    const [free = 0, unread] = state
    if (context.destroyed || free === 0 || unread !== 0) return undefined
    const frame = BufferPool.acquire(out.length - free)
    out.copy(frame, 0, 0, frame.length)
    return frame
  }
  return (body) => {
    const frame = isUsable ? withKept(body) : undefined
    isUsable = frame !== undefined
    return frame ?? zstdCompressSync(body, options)
  }
}
