/** The entries of a ranked list: how they are stored, and what a reader may learn about them. */
import * as Score from "@rookery/domain/forYou/Score"
import * as Invisible from "@rookery/domain/text/Invisible"
import type { Engager } from "@rookery/store/forYou/ForYouStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import * as Emoji from "../community/Emoji.ts"
import * as Reader from "./Reader.ts"

export interface Entry {
  readonly id: bigint
  readonly signals: Score.Signals
  /** What "show less" multiplies the score by. */
  readonly factor: number
  /** As in `Score.Engaged`. */
  readonly followee: number
  readonly kind: number
  /** `estimated`: the post is not loaded, and all about its author is a guess. `placed`: its place is final. */
  readonly state: (typeof states)[number]
  /** It comes after the end of the new posts. */
  readonly isEarlier: boolean
  readonly isStranger: boolean
  /** The author's local number, or 0 while it is unknown. */
  readonly author: number
  /** The first known post of its thread. */
  readonly thread: bigint
}

const states = ["placed", "loaded", "estimated"] as const
const [earlierBit, strangerBit] = [4, 8]

/**
 * Signals are listed in the order of `Score.sources`, with 0 for a missing one. So add new sources at its end. Lists
 * that release 0.3 stored have only the first five elements.
 */
type Stored = readonly [
  id: string,
  factor: number,
  followee: number,
  kind: number,
  signals: ReadonlyArray<number>,
  flags?: number,
  author?: number,
  thread?: string
]

/** Keeps three digits. */
export const rounded = (value: number): number => {
  if (value < 1e-20) return value === 0 ? 0 : 1e-20
  let scale = 1
  while (value * scale < 100) scale *= 10
  return Math.round(value * scale) / scale
}

export const encode = (entries: ReadonlyArray<Entry>): string =>
  JSON.stringify(
    entries.map(({ author, factor, followee, id, isEarlier, isStranger, kind, signals, state, thread }) => {
      const values = Score.sources.map((source) => rounded(signals[source] ?? 0))
      const flags = states.indexOf(state) | (isEarlier ? earlierBit : 0) | (isStranger ? strangerBit : 0)
      const stored = [String(id), factor, followee, kind, values, flags, author] as const
      return (thread === id ? stored : [...stored, String(thread)]) satisfies Stored
    })
  )

export const decode = (text: string): ReadonlyArray<Entry> =>
  (JSON.parse(text) as ReadonlyArray<Stored>).map((
    [id, factor, followee, kind, values, flags = 0, author = 0, thread]
  ) => ({
    id: BigInt(id),
    signals: Object.fromEntries(Score.sources.flatMap((source, i) => values[i] ? [[source, values[i]]] : [])),
    factor,
    followee,
    kind,
    state: states[flags & 3]!,
    isEarlier: (flags & earlierBit) !== 0,
    isStranger: (flags & strangerBit) !== 0,
    author,
    thread: BigInt(thread ?? id)
  }))

export const placedIds = (entries: ReadonlyArray<Entry>): ReadonlyArray<bigint> =>
  entries.flatMap(({ id, state }) => state === "placed" ? [id] : [])

/** Keeps the place of a post of which nothing else is known any more. Without a source, no page shows it. */
export const placeholder = (id: bigint): Entry => ({
  id,
  signals: {},
  factor: 1,
  followee: 0,
  kind: 0,
  state: "placed",
  isEarlier: false,
  isStranger: false,
  author: 0,
  thread: id
})

export const isPlaceholder = ({ signals }: Entry): boolean => Object.keys(signals).length === 0

/** An entry with only the sources that the reader may know now. */
export interface Revealed extends Entry {
  readonly item: Hydrated
  readonly account: Engager | undefined
  /** Those in the account's name. */
  readonly emojis: ReadonlyArray<Emoji.Entity>
  readonly hashtag: string | undefined
}

/**
 * Checks each source again, since likes, follows, blocks and privacy settings may have changed after the ranking. An
 * entry without any source left is dropped.
 */
export const reveal = (
  deps: Reader.Needs,
  reader: Reader.Reader,
  entries: ReadonlyArray<readonly [Hydrated, Entry]>
): Effect.Effect<ReadonlyArray<Revealed>, StoreError> =>
  Effect.gen(function*() {
    const pairs = entries.filter(([, { followee }]) => followee !== 0).map(([, one]) => [one.followee, one.id] as const)
    const found = pairs.length === 0 ? [] : yield* deps.forYou.engagers(pairs)
    const followed = found.filter(({ id, kinds }) => kinds.length > 0 && reader.follows(id))
    const listed = yield* Rules.peopleFor(deps, reader.me, followed, Rules.isListed)
    return entries.flatMap(([item, entry]) => {
      const account = listed.find(({ postId }) => postId === entry.id)
      const kinds = account?.kinds ?? []
      const kind = kinds.includes(entry.kind) ? entry.kind : kinds[0] ?? 0
      const hashtag = Rules.followedTagOf(reader.bits, item)
      const emojis = Emoji.of(deps.settings, account?.displayName ?? "", (name) => [name])
      const signals = { ...entry.signals }
      if (account === undefined) delete signals.followees_engaged
      if (hashtag === undefined) delete signals.followed_hashtag
      if (!Reader.followsSource(reader, item)) delete signals.followed_account
      return Object.keys(signals).length === 0 ? [] : [{ ...entry, kind, signals, item, account, emojis, hashtag }]
    })
  })

const actions = [null, "like", "repost", "reply"] as const

/** Returns a source as the API has it. */
export const sourceJson = ({ account, emojis, hashtag, kind }: Revealed, source: Score.Source) => {
  if (source === "followed_hashtag") return { source, hashtag }
  if (source !== "followees_engaged") return { source }
  const { displayName, id, username } = account!
  const named = {
    id: String(id),
    username,
    display_name: Invisible.emptyIfBlank(displayName),
    ...emojis.length > 0 && { emojis }
  }
  return { source, action: actions[kind], account: named }
}
