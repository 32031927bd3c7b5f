/** What a viewer did with a post. */

export interface ViewerState {
  readonly liked: boolean
  /** The emoji of their like. */
  readonly emoji?: string | undefined
  readonly reposted: boolean
  readonly bookmarked: boolean
  /** Only the author sees this. */
  readonly pinned: boolean
  /** Whether the viewer muted the post's conversation. */
  readonly muted: boolean
  /** What they chose in the post's poll. Undefined if they did not vote. */
  readonly choices?: ReadonlyArray<number>
  /** The app that sent the post, as JSON. Only the author sees this. */
  readonly application?: Buffer
  /** `FilterResult` entities as JSON, separated by commas. Absent if no filter matches. */
  readonly filtered?: Buffer
  /** Set if the viewer may quote the post, although strangers may not. */
  readonly mayQuote?: true
  /** For a post whose card depends on the viewer: the head that replaces the shared one. */
  readonly head?: string
  /** For a quote: the value of its key `quote`, and the head that replaces the shared one. */
  readonly quote?: { readonly json: Buffer; readonly head: string }
}

export const emptyState: ViewerState = {
  liked: false,
  emoji: undefined,
  reposted: false,
  bookmarked: false,
  pinned: false,
  muted: false
}

export type ViewerStateByPost = ReadonlyMap<bigint, ViewerState>
