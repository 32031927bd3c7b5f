/**
 * Search terms of a post besides its words, such as its author and its tags. They are stored among the words of its
 * search row and begin with a character that no word contains. Time terms give a post's rough age, in three sizes. The
 * index itself has no order. With time terms, a search reads it in slices from the newest to the oldest post, so it
 * stays fast for common words.
 */

export const author = (id: bigint): string => `:u${id}`
export const language = (code: string): string => `:l${code.toLowerCase()}`
export const tag = (key: string): string => `#${key}`
export const mention = (name: string): string => `@${name.toLowerCase()}`
/** The username in the term of a mention. Undefined for any other term. */
export const mentionedIn = (term: string): string | undefined => term.startsWith("@") ? term.slice(1) : undefined
export const link = ":link"
export const media = ":media"
export const video = ":video"
export const audio = ":audio"
export const file = ":file"
/** All attachments are clips or files. Pictures have no term of their own, since rows from before clips would lack it. */
export const onlyClips = ":clips"
export const reply = ":reply"
export const sensitive = ":sensitive"
/** Marks rows whose words follow the present rules. Others are indexed again (migration 0054). */
export const current = "=2"
/** Begins the terms of Stems.ts. A row without any is from before 0.7, and gets them in the background. */
export const stemSign = "~"
export const stemmedIn = (code: string): string => stemSign + code
export const stem = (code: string, text: string): string => `${stemmedIn(code)}:${text}`

/**
 * The three sizes of time terms: 4.4 minutes, 4.7 hours and 12.4 days. Each is 64 times the one before. They are shifts
 * of an id, which has its milliseconds above bit 22 (Snowflake.ts).
 */
const sizes = [
  { sign: ":a", shift: 40n },
  { sign: ":b", shift: 46n },
  { sign: ":c", shift: 52n }
] as const

/** The time terms of a post, one of each size. */
export const timesOf = (id: bigint): ReadonlyArray<string> => sizes.map(({ shift, sign }) => `${sign}${id >> shift}`)

/**
 * A slice of time: the posts between `above` and `below`, both exclusive. Each of them has one of the terms `times`.
 */
export interface Slice {
  readonly above: bigint
  readonly below: bigint
  readonly times: ReadonlyArray<string>
}

/** How many time terms of which size each slice has. The last step is repeated. */
const steps = sizes.flatMap(({ shift, sign }, i) =>
  (i < sizes.length - 1 ? [1n, 4n, 16n] : [1n, 4n, 16n, 64n]).map((count) => ({ shift, sign, count }))
)

const range = (sign: string, first: bigint, last: bigint): ReadonlyArray<string> =>
  Array.from({ length: Number(last - first) + 1 }, (_, i) => `${sign}${first + BigInt(i)}`)

const larger = (a: bigint, b: bigint): bigint => a > b ? a : b
const smaller = (a: bigint, b: bigint): bigint => a < b ? a : b

/** Slices from `below` down to `above`, both exclusive. The slices grow. */
export function* downwards(above: bigint, below: bigint): Generator<Slice> {
  let top = below
  for (let i = 0; top - 1n > above; i++) {
    const { count, shift, sign } = steps[Math.min(i, steps.length - 1)]!
    const last = (top - 1n) >> shift
    const first = larger(0n, last - count + 1n)
    const floor = larger(above, (first << shift) - 1n)
    yield { above: floor, below: top, times: range(sign, first, last) }
    top = floor + 1n
  }
}

/** Slices from `above` up to `below`, both exclusive. The slices grow. */
export function* upwards(above: bigint, below: bigint): Generator<Slice> {
  let bottom = above
  for (let i = 0; bottom + 1n < below; i++) {
    const { count, shift, sign } = steps[Math.min(i, steps.length - 1)]!
    const first = (bottom + 1n) >> shift
    const last = first + count - 1n
    const ceiling = smaller(below, (last + 1n) << shift)
    yield { above: bottom, below: ceiling, times: range(sign, first, last) }
    bottom = ceiling - 1n
  }
}
