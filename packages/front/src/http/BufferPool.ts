/**
 * Reuses the memory of sent answers. V8 also collects garbage when buffers outside its heap take much memory. At a
 * thousand pages of 31 kB a second it marked the whole heap every two seconds, with threads that occupied both cores.
 */

/** Buffer sizes are multiples of this, in bytes. Sizes outside `bytesMin` to `bytesMax` do not come from the pool. */
const stepBytes = 16 * 1024
const bytesMin = 4 * 1024
const bytesMax = 128 * 1024

/** Maximum number of free buffers of each size. Together they take up to 36 MB. */
const freeMax = 64

const free: ReadonlyArray<Array<ArrayBuffer>> = Array.from({ length: bytesMax / stepBytes }, () => [])

/** Buffers in use. The garbage collector takes those that are never released. */
const inUse = new WeakSet<ArrayBufferLike>()

const sizeClassOf = (bytes: number): number => Math.ceil(bytes / stepBytes) - 1

/** Returns a buffer with undefined contents. */
export const acquire = (bytes: number): Buffer => {
  if (bytes < bytesMin || bytes > bytesMax) return Buffer.allocUnsafe(bytes)
  const sizeClass = sizeClassOf(bytes)
  const memory = free[sizeClass]!.pop() ?? new ArrayBuffer((sizeClass + 1) * stepBytes)
  inUse.add(memory)
  return Buffer.from(memory, 0, bytes)
}

/**
 * Returns a buffer to the pool. Call it only when neither this process nor the kernel reads the buffer any more.
 * Ignores buffers that are not from the pool.
 */
export const release = ({ buffer }: Uint8Array): void => {
  if (!inUse.delete(buffer)) return
  const same = free[sizeClassOf(buffer.byteLength)]!
  if (same.length < freeMax) same.push(buffer as ArrayBuffer)
}
