/** The thread of Heic.ts. It decodes the main picture of one file. */
import type { MainModule } from "libheif-js/libheif-wasm/libheif.js"
import { createRequire } from "node:module"
import { parentPort, workerData } from "node:worker_threads"
import type { Decoded, Result, Task } from "./Heic.ts"
import { damaged, heicMegabytesMax, needsTooMuchMemory } from "./PictureLimits.ts"

/** The library returns failures as values with a `code`. */
interface Failure {
  readonly code?: unknown
}

interface Plane {
  readonly width: number
  readonly height: number
  /** Bytes from one row to the next. */
  readonly stride: number
  readonly data: Uint8Array
}

interface Memory {
  readonly buffer: ArrayBuffer
  grow: (this: Memory, pages: number) => number
}

const pageBytes = 65_536
let isOutOfMemory = false

// The library lets its memory grow to 2 GB, and a thread's resource limits do not count it.
const { prototype } = (globalThis as unknown as { WebAssembly: { Memory: { prototype: Memory } } }).WebAssembly.Memory
const { grow } = prototype
prototype.grow = function(pages) {
  isOutOfMemory = this.buffer.byteLength + pages * pageBytes > heicMegabytesMax * 1e6
  if (isOutOfMemory) throw new RangeError("out of memory")
  return grow.call(this, pages)
}

const heif = createRequire(import.meta.url)("libheif-js/wasm-bundle.js") as MainModule

const decode = async ({ file, pixelsMax }: Task): Promise<Decoded> => {
  const context = heif.heif_context_alloc()
  if (heif.heif_context_read_from_memory(context, file).code !== heif.heif_error_code.heif_error_Ok) throw damaged()
  const handle = heif.heif_js_context_get_primary_image_handle(context)
  if ((handle as Failure).code !== undefined) throw damaged()
  const size = { width: heif.heif_image_handle_get_width(handle), height: heif.heif_image_handle_get_height(handle) }
  if (size.width * size.height > pixelsMax) throw damaged()

  const channels = heif.heif_image_handle_has_alpha_channel(handle) === 0 ? 3 : 4
  const { heif_chroma_interleaved_RGB: rgb, heif_chroma_interleaved_RGBA: rgba } = heif.heif_chroma
  const image: Failure & { readonly channels: ReadonlyArray<Plane> } = await heif.heif_js_decode_image2(
    handle,
    heif.heif_colorspace.heif_colorspace_RGB,
    channels === 3 ? rgb : rgba
  )
  if (image.code !== undefined) throw damaged()

  const { data: rows, height, stride, width } = image.channels[0]!
  const rowBytes = width * channels
  const data = new Uint8Array(rowBytes * height)
  for (let row = 0; row < height; row++) data.set(rows.subarray(row * stride, row * stride + rowBytes), row * rowBytes)
  return { data, width, height, channels }
}

const result = await decode(workerData as Task).catch((): Result => ({
  reason: (isOutOfMemory ? needsTooMuchMemory() : damaged()).reason
}))
parentPort!.postMessage(result, "data" in result ? [result.data.buffer as ArrayBuffer] : [])
