/**
 * Allocates memory for many timeline windows out of large arrays (chunks). Each window gets a cell of a chunk. A
 * separate array for each window would cost about 200 bytes of V8's heap and 600 bytes of native memory besides its
 * entries, and would fragment malloc's heap.
 *
 * The owner of a cell must free it exactly once. Cells are not cleared, so a new owner must write before it reads.
 *
 * Entries are bytes in Postgres' response, here and in Redis, so loading a window creates no object per entry. Ids keep
 * all 8 bytes: 6 would save memory, but slow down every comparison.
 */

/**
 * The number of cells in a chunk, and its smallest and largest size in words (16 to 256 kB). Larger chunks would save
 * little and waste more: for each cell size, one unused chunk may remain.
 */
const chunkCells = 16
const chunkWordsMin = 4_096
const chunkWordsMax = 65_536

export interface Chunk {
  readonly words: Uint32Array
  readonly cellWords: number
  readonly cells: number
  /** Offsets of the cells that were freed. */
  readonly free: Array<number>
  /** The number of cells that were allocated at least once. They are the first ones of the chunk. */
  everUsed: number
}

export interface Slab {
  /** The chunks that have free cells, by cell size in words. */
  readonly open: Map<number, Array<Chunk>>
  /** Bytes of all chunks, full ones included. */
  bytes: number
}

export const make = (): Slab => ({ open: new Map(), bytes: 0 })

const openChunk = (slab: Slab, chunks: Array<Chunk>, cellWords: number): Chunk => {
  const wanted = Math.min(chunkWordsMax, Math.max(chunkWordsMin, chunkCells * cellWords))
  const cells = Math.max(1, Math.floor(wanted / cellWords))
  const chunk: Chunk = { words: new Uint32Array(cells * cellWords), cellWords, cells, free: [], everUsed: 0 }
  chunks.push(chunk)
  slab.bytes += chunk.words.byteLength
  return chunk
}

const hasRoom = (chunk: Chunk): boolean => chunk.free.length > 0 || chunk.everUsed < chunk.cells

const isUnused = (chunk: Chunk): boolean => chunk.free.length === chunk.everUsed

/** Returns a chunk with a free cell of `cellWords` words. `allocate` then takes the cell. */
export const chunkFor = (slab: Slab, cellWords: number): Chunk => {
  let chunks = slab.open.get(cellWords)
  if (chunks === undefined) slab.open.set(cellWords, chunks = [])
  return chunks.at(-1) ?? openChunk(slab, chunks, cellWords)
}

/** Allocates a cell in a chunk that has a free one. Returns its offset in `words`. */
export const allocate = (slab: Slab, chunk: Chunk): number => {
  const at = chunk.free.pop() ?? chunk.everUsed++ * chunk.cellWords
  if (!hasRoom(chunk)) slab.open.get(chunk.cellWords)!.pop()
  return at
}

const without = (chunks: Array<Chunk>, chunk: Chunk): void => {
  chunks.splice(chunks.indexOf(chunk), 1)
}

/** Frees the cell at an offset. An unused chunk is freed too, unless it is the only one with free cells. */
export const free = (slab: Slab, chunk: Chunk, at: number): void => {
  const chunks = slab.open.get(chunk.cellWords)!
  if (!hasRoom(chunk)) chunks.push(chunk)
  chunk.free.push(at)
  if (!isUnused(chunk) || chunks.length === 1) return
  without(chunks, chunk)
  slab.bytes -= chunk.words.byteLength
}
