/** Maps and sets that keep only their newest keys, so that their memory is bounded. */

/**
 * A full collection drops this share of its keys at once. V8 passes all deleted keys to find the oldest one, which takes
 * 60 µs among 100,000.
 */
const droppedShare = 1 / 128

const dropOldest = <K>(keys: Map<K, unknown> | Set<K>, max: number): void => {
  if (keys.size <= max) return
  const oldest = keys.keys()
  for (let left = Math.max(1, max * droppedShare); left > 0; left--) keys.delete(oldest.next().value!)
}

/** Returns whether `recent` has the key. Otherwise adds it, and drops the oldest keys if there are more than `max`. */
export const isRepeat = <K>(recent: Set<K>, key: K, max: number): boolean => {
  if (recent.has(key)) return true
  dropOldest(recent.add(key), max)
  return false
}

/** Sets a key and makes it the newest one. Drops the oldest keys if there are more than `max`. */
export const put = <K, V>(recent: Map<K, V>, key: K, value: V, max: number): void => {
  recent.delete(key)
  dropOldest(recent.set(key, value), max)
}
