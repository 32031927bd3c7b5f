/**
 * An author's followers in this datacenter. They are local numbers, grouped by timeline shard and sorted within each
 * group.
 *
 * All are in one array. A separate array for each of the 127 shards would cost more than its content, since each array
 * takes about 200 bytes besides. New changes are in a map first. They are merged into the array when the set is used,
 * or when there are many. A merge makes a new array and never changes the old one, because waiting deliveries may still
 * read it.
 */
export interface FollowerSet {
  /**
   * First all followers, sorted by shard and then by number. Then an index with two words for each shard that has
   * followers: the shard, and the end of its followers in this array.
   */
  words: Uint32Array
  /** The number of shards that have followers. */
  shards: number
  /**
   * Changes that are not merged yet: the shard of each new follower, or the negative shard of each removed one.
   * Undefined if there are none.
   */
  changes: Map<number, number> | undefined
  count: number
}

/** One shard's followers. */
type ShardFollowers = readonly [shard: number, numbers: Uint32Array]

/**
 * With more changes than this, the set is merged. A merge copies the whole set, so it must not run for each new
 * follower.
 */
const changesMax = 1_024

export const empty = (): FollowerSet => ({ words: new Uint32Array(0), shards: 0, changes: undefined, count: 0 })

/**
 * The position of the index entry of the `i`th shard. For the first one, this is also the number of followers in the
 * array.
 */
const indexAt = ({ shards, words }: FollowerSet, i: number): number => words.length - 2 * (shards - i)

const shardAt = (set: FollowerSet, i: number): number => set.words[indexAt(set, i)]!

const endAt = (set: FollowerSet, i: number): number => i < 0 ? 0 : set.words[indexAt(set, i) + 1]!

/** Replaces the content of `set`. `parts` must be sorted by shard. Empty parts are left out. */
const pack = (set: FollowerSet, parts: ReadonlyArray<ShardFollowers>): void => {
  const filled = parts.filter(([, numbers]) => numbers.length > 0)
  const total = filled.reduce((sum, [, numbers]) => sum + numbers.length, 0)
  const words = new Uint32Array(total + 2 * filled.length)
  let end = 0
  filled.forEach(([shard, numbers], i) => {
    words.set(numbers, end)
    end += numbers.length
    words[total + 2 * i] = shard
    words[total + 2 * i + 1] = end
  })
  set.words = words
  set.shards = filled.length
  set.count = total
}

/** Sorts the shards, and the followers of each shard. */
const sorted = (byShard: ReadonlyMap<number, Iterable<number>>): Array<ShardFollowers> =>
  [...byShard].sort(([a], [b]) => a - b).map(([shard, numbers]) => [shard, Uint32Array.from(numbers).sort()] as const)

const numbersPerShard = 2 ** 32

/**
 * Makes a set from the followers' numbers and their shards, in any order. Sorts all at once, which is faster than
 * sorting each shard.
 */
export const from = (followers: Uint32Array, shardsOfThem: Uint16Array): FollowerSet => {
  const keys = Float64Array.from(followers, (no, i) => shardsOfThem[i]! * numbersPerShard + no).sort()
  const index: Array<number> = []
  keys.forEach((key, i) => {
    const shard = Math.floor(key / numbersPerShard)
    if (index.at(-2) !== shard) index.push(shard, i)
    index[index.length - 1] = i + 1
  })
  const words = new Uint32Array(keys.length + index.length)
  keys.forEach((key, i) => {
    words[i] = key % numbersPerShard
  })
  words.set(index, keys.length)
  return { words, shards: index.length / 2, changes: undefined, count: keys.length }
}

const partAt = (set: FollowerSet, i: number): Uint32Array => set.words.subarray(endAt(set, i - 1), endAt(set, i))

const merge = (set: FollowerSet, changes: ReadonlyMap<number, number>): void => {
  const byShard = new Map<number, Iterable<number>>()
  for (let i = 0; i < set.shards; i++) byShard.set(shardAt(set, i), partAt(set, i))
  const touched = new Map<number, Set<number>>()
  const membersOf = (shard: number): Set<number> => {
    const members = touched.get(shard) ?? new Set(byShard.get(shard) ?? [])
    touched.set(shard, members)
    return members
  }
  for (const [no, change] of changes) {
    if (change > 0) membersOf(change).add(no)
    else membersOf(-change).delete(no)
  }
  for (const [shard, members] of touched) byShard.set(shard, members)
  set.changes = undefined
  pack(set, sorted(byShard))
}

/** Visits each shard that has followers, in ascending order. The followers are `numbers[from…to)`. */
export const forEachShard = (
  set: FollowerSet,
  visit: (shard: number, numbers: Uint32Array, from: number, to: number) => void
): void => {
  if (set.changes !== undefined) merge(set, set.changes)
  for (let i = 0; i < set.shards; i++) visit(shardAt(set, i), set.words, endAt(set, i - 1), endAt(set, i))
}

/** Returns all followers, shard after shard, without copying them. */
export const numbersOf = (set: FollowerSet): Uint32Array => {
  if (set.changes !== undefined) merge(set, set.changes)
  return set.words.subarray(0, set.count)
}

/** Returns the shards that have followers, in ascending order. */
export const shardsOf = (set: FollowerSet): ReadonlyArray<number> => {
  if (set.changes !== undefined) merge(set, set.changes)
  return Array.from({ length: set.shards }, (_, i) => shardAt(set, i))
}

const holds = (set: FollowerSet, shard: number, no: number): boolean => {
  const change = set.changes?.get(no)
  if (change !== undefined) return change > 0
  for (let i = 0; i < set.shards; i++) {
    if (shardAt(set, i) !== shard) continue
    const numbers = partAt(set, i)
    return numbers[lowerBound(numbers, no)] === no
  }
  return false
}

/** The index of the first number that is at least `no`. */
const lowerBound = (numbers: Uint32Array, no: number): number => {
  let from = 0
  let to = numbers.length
  while (from < to) {
    const middle = (from + to) >>> 1
    if (numbers[middle]! < no) from = middle + 1
    else to = middle
  }
  return from
}

const change = (set: FollowerSet, no: number, to: number): void => {
  set.changes ??= new Map()
  set.changes.set(no, to)
  set.count += Math.sign(to)
  if (set.changes.size > changesMax) merge(set, set.changes)
}

/** Adds a follower. Returns false if the set already has it. */
export const add = (set: FollowerSet, shard: number, no: number): boolean => {
  if (holds(set, shard, no)) return false
  change(set, no, shard)
  return true
}

/** Removes a follower. Returns false if the set does not have it. */
export const remove = (set: FollowerSet, shard: number, no: number): boolean => {
  if (!holds(set, shard, no)) return false
  change(set, no, -shard)
  return true
}

/** The size of the array in bytes. Does not include changes that are not merged yet. */
export const byteLength = (set: FollowerSet): number => set.words.byteLength
