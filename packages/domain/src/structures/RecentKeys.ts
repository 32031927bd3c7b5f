/** Recognises repeated messages by the keys of the last ones, in bounded memory. */

/** Returns whether `recent` has the key. Otherwise adds it, and drops the oldest keys beyond `max`. */
export const isRepeat = <K>(recent: Set<K>, key: K, max: number): boolean => {
  if (recent.has(key)) return true
  recent.add(key)
  if (recent.size > max) recent.delete(recent.values().next().value!)
  return false
}
