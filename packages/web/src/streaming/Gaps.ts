/** A gap is a time whose events the app has missed: its tab was hidden, its socket closed, or a page is a stored copy or
 * lacks the viewer's state. */

interface Gap {
  /** Whether a gap has begun since the app last caught up. */
  isOpen: boolean
  /** Whether a response has lacked the viewer's state. Such a gap ends only when home is read with that state. */
  isDegraded?: boolean
  /** Gets the seconds that the server has asked to wait. */
  onCopy?: ((seconds: number) => void) | undefined
  /** Replaces the posts in a response by their loaded copies. */
  withLoadedPosts?: ((data: unknown) => unknown) | undefined
}

/** The first reads can get a copy before anything listens. */
export const gap: Gap = { isOpen: false }
