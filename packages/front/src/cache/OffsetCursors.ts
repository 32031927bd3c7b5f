/**
 * Remembers where pages begin that clients request by offset. The position comes from the previous page, so nothing is
 * read twice and new posts do not shift the pages. Positions expire after a minute, and the oldest are dropped above a
 * limit. A client without a position starts at the top.
 */
export interface OffsetCursors {
  readonly get: (key: string) => bigint | undefined
  readonly set: (key: string, position: bigint) => void
}

const cachedMillis = 60_000
const keysMax = 10_000

export const make = (now: () => number): OffsetCursors => {
  const known = new Map<string, { readonly position: bigint; readonly until: number }>()
  return {
    get: (key) => {
      const entry = known.get(key)
      return entry !== undefined && entry.until > now() ? entry.position : undefined
    },
    set: (key, position) => {
      known.delete(key)
      known.set(key, { position, until: now() + cachedMillis })
      for (const oldest of known.keys()) {
        if (known.size <= keysMax) return
        known.delete(oldest)
      }
    }
  }
}
