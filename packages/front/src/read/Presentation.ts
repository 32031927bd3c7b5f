/** Step four of a read: copies renderings, accounts and viewer states once, into the bytes of the answer. */
import type { Status } from "../features/posts/PostSchemas.ts"
import * as ReactionJson from "../features/posts/reactions/ReactionJson.ts"
import * as StatusJson from "../features/posts/StatusJson.ts"
import * as QuoteJson from "../features/quotes/QuoteJson.ts"
import * as BufferPool from "../http/BufferPool.ts"
import * as JsonText from "../http/json/JsonText.ts"
import type { Hydrated } from "./Hydration.ts"
import * as Slots from "./json/Slots.ts"
import type { ViewerState, ViewerStateByPost } from "./ViewerState.ts"

const open = 0x5b
const close = 0x5d
const comma = 0x2c

/** One status for one viewer. `sizeOf` and `copy` both read these pieces, so slots are filled once. */
interface Pieces {
  readonly prefix: string
  readonly author: string
  readonly tail: Buffer
  /** The state of a repost is that of the reposted post. */
  readonly state: ViewerState | undefined
  /** The reposted post. */
  readonly inner: Pieces | undefined
}

/** The JSON of `application`, or `null`. It belongs to the reposted post, not to the repost. */
const applicationOf = ({ inner, state }: Pieces): Buffer =>
  inner === undefined && state?.application !== undefined ? state.application : StatusJson.nullBytes

/** The quote belongs to the reposted post too. */
const quoteOf = ({ inner, state }: Pieces): ViewerState["quote"] => inner === undefined ? state?.quote : undefined

const sensitized: Slots.Fills = { sensitive: () => "true" }

const prefixOf = ({ author, inner, rendered }: Hydrated, state: ViewerState | undefined): string => {
  const own = inner === undefined ? state : undefined
  const forced = author.row.sensitized === true ? sensitized : undefined
  const reacted = own?.emoji === undefined ? undefined : { reaction: ReactionJson.markOwn(own.emoji) }
  if ((forced ?? reacted ?? own?.fills) === undefined) return rendered.prefix
  return Slots.filled(rendered, { ...forced, ...reacted, ...own?.fills }).prefix
}

const piecesOf = (item: Hydrated, state: ViewerState | undefined): Pieces => {
  const { author, inner, rendered } = item
  const { poll } = rendered
  return {
    prefix: prefixOf(item, state),
    author: author.json,
    tail: poll === undefined ? rendered.tail : StatusJson.tailWithPoll(rendered, poll, state?.choices),
    state,
    inner: inner === undefined ? undefined : piecesOf(inner, state)
  }
}

const sizeOf = (pieces: Pieces): number => {
  const { author, inner, prefix, state, tail } = pieces
  const inserted = (state?.filtered?.length ?? 0) + applicationOf(pieces).length - StatusJson.nullBytes.length
  const quote = quoteOf(pieces)
  const quoted = quote === undefined ? 0 : quote.json.length - StatusJson.nullBytes.length
  const own = prefix.length + quoted + author.length + tail.length + inserted
  return inner === undefined ? own : own + sizeOf(inner) + StatusJson.repostEnd.length
}

/** Replaces the bytes of `out` from `from` to `to`, and moves the rest up to `end`. Returns the new end. */
const replace = (out: Buffer, from: number, to: number, end: number, bytes: Buffer): number => {
  out.copyWithin(from + bytes.length, to, end)
  out.set(bytes, from)
  return end + bytes.length - (to - from)
}

/**
 * Inserts the values of variable length into the tail, and returns the tail's new end. Works backwards, since an
 * insertion shifts later offsets.
 */
const insert = (
  out: Buffer,
  tailAt: number,
  end: number,
  application: Buffer,
  filtered: Buffer | undefined
): number => {
  const [filteredAt, applicationAt] = [tailAt + StatusJson.filteredAt, tailAt + StatusJson.applicationAt]
  const withApp = application === StatusJson.nullBytes
    ? end
    : replace(out, applicationAt, applicationAt + StatusJson.nullBytes.length, end, application)
  return filtered === undefined ? withApp : replace(out, filteredAt, filteredAt, withApp, filtered)
}

/** Writes what the viewer may quote, and sees of a quote, into a tail that ends at `end`. Returns the new end. */
const insertQuote = (out: Buffer, end: number, state: ViewerState | undefined, isAnonymous: boolean): number => {
  if (isAnonymous) out.set(QuoteJson.denied, end - QuoteJson.currentUserFromEnd)
  if (state?.mayQuote === true) out.set(QuoteJson.allowed, end - QuoteJson.currentUserFromEnd)
  if (state?.quote === undefined) return end
  const at = end - QuoteJson.quoteFromEnd
  return replace(out, at, at + StatusJson.nullBytes.length, end, state.quote.json)
}

/** Writes one status to `out` at `start` and returns where it ends. */
const copy = (out: Buffer, start: number, pieces: Pieces, isAnonymous: boolean): number => {
  const { author, inner, prefix, state, tail } = pieces
  let at = start
  at += out.write(prefix, at, "latin1")
  at += out.write(author, at, "latin1")
  out.set(tail, at)
  if (state?.liked === true) out.set(StatusJson.trueBytes, at + StatusJson.favouritedAt)
  if (state?.reposted === true) out.set(StatusJson.trueBytes, at + StatusJson.rebloggedAt)
  if (state?.bookmarked === true) out.set(StatusJson.trueBytes, at + StatusJson.bookmarkedAt)
  if (state?.pinned === true) out.set(StatusJson.trueBytes, at + StatusJson.pinnedAt)
  if (state?.muted === true) out.set(StatusJson.trueBytes, at + StatusJson.mutedAt)
  at = state === undefined
    ? at + tail.length
    : insert(out, at, at + tail.length, applicationOf(pieces), state.filtered)
  if (inner === undefined) return insertQuote(out, at, state, isAnonymous)
  at = copy(out, at, inner, isAnonymous)
  out.set(StatusJson.repostEnd, at)
  return at + StatusJson.repostEnd.length
}

const viewerStateOf = (item: Hydrated, states: ViewerStateByPost): ViewerState | undefined =>
  states.size === 0 ? undefined : states.get((item.inner ?? item).rendered.id)

/** An item's size without its poll and viewer state, which would have to be rendered first. */
const sharedSizeOf = (item: Hydrated): number =>
  prefixOf(item, undefined).length + item.author.json.length + item.rendered.tail.length +
  (item.inner === undefined ? 0 : sharedSizeOf(item.inner) + StatusJson.repostEnd.length)

/** Returns the first items whose JSON has at most about `bytesMax` bytes together. */
export const within = (items: ReadonlyArray<Hydrated>, bytesMax: number): ReadonlyArray<Hydrated> => {
  let bytes = 0
  return items.filter((item) => (bytes += sharedSizeOf(item)) <= bytesMax)
}

/** Returns one `Status` as JSON. */
export const one = (plain: Hydrated, states: ViewerStateByPost, isAnonymous = false): JsonText.Bytes<Status> => {
  const pieces = piecesOf(plain, viewerStateOf(plain, states))
  const out = Buffer.allocUnsafe(sizeOf(pieces))
  copy(out, 0, pieces, isAnonymous)
  return JsonText.unchecked(out)
}

/**
 * Returns a JSON array of `Status`, in pooled memory. The route may say that the memory can be reused after sending
 * (http/Answer.ts).
 */
export const list = (
  plain: ReadonlyArray<Hydrated>,
  states: ViewerStateByPost,
  isAnonymous = false
): JsonText.Bytes<ReadonlyArray<Status>> => {
  const items = plain.map((item) => piecesOf(item, viewerStateOf(item, states)))
  let size = 2 + Math.max(0, items.length - 1)
  for (const item of items) size += sizeOf(item)
  const out = BufferPool.acquire(size)
  let at = 0
  out[at++] = open
  items.forEach((item, i) => {
    if (i > 0) out[at++] = comma
    at = copy(out, at, item, isAnonymous)
  })
  out[at] = close
  return JsonText.unchecked(out)
}
