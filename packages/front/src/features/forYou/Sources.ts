/** The first step of "For you": finds a reader's candidates, and estimates their signals without loading a post. */
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { decodeIds, decodePosts, encodeIds } from "@rookery/protocol/Recommendations"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import type { Entry } from "./Entries.ts"
import * as Reader from "./Reader.ts"

export type Needs = Reader.Needs & Pick<Deps, "calls" | "skeleton">

export interface Candidates {
  readonly all: ReadonlyArray<Entry>
  /** What the reader has seen or engaged with. */
  readonly seen: ReadonlySet<bigint>
}

/** A ranking considers this many entries of the home timeline, and one more for each post that the reader has seen. */
const home = { min: 150, max: 400 }

/** The newest posts of the server, and those seen last, that it considers. */
const newestMax = 60
const seenMax = 200

/** Each reader gets another part of a long list, so that all of it finds readers. */
const partOf = (ids: ReadonlyArray<bigint>, reader: number, count: number): ReadonlyArray<bigint> => {
  const step = Math.ceil(ids.length / count)
  return ids.filter((_, i) => (i + reader) % step === 0)
}

const ignoredBy = ({ bits }: Reader.Reader): Uint8Array => {
  const isIgnored = (sum: number): boolean =>
    ViewerContext.isBlocked(sum) || ViewerContext.isMuted(sum) || ViewerContext.hidesReposts(sum)
  return new Uint8Array(Uint32Array.from([...bits].flatMap(([no, sum]) => isIgnored(sum) ? [no] : [])).buffer)
}

/** Earlier posts are chosen for being the best, so their age matters little. */
export const scoringOf = ({ scoring }: Reader.Reader, isEarlier: boolean): Score.Settings =>
  isEarlier ? { ...scoring, fadeMillis: Tuning.memoryMillisOf(scoring) } : scoring

/** People with the reader's likes have these likes too, which says nothing. */
const unfaded = (engaged: Score.Engaged, isOwn: boolean): Score.Engaged => ({
  ...engaged,
  popular: engaged.count,
  ...isOwn && { similar: 0, related: 0 }
})

interface Found {
  readonly offers: Array<Score.Offer>
  author: number
  engaged: Score.Engaged | undefined
}

/**
 * Finds the posts that the reader has not seen. With `listed`, it finds earlier posts instead: any but those, seen or
 * not. Undefined if the reader's runner cannot search the recent engagement now.
 */
export const find = Effect.fnUntraced(function*(
  deps: Needs,
  reader: Reader.Reader,
  listed?: ReadonlyArray<bigint>
): Effect.fn.Return<Candidates | undefined, ApiError | StoreError> {
  const { me, now } = reader
  const isEarlier = listed !== undefined
  const history = yield* reader.history
  const seen = new Set([...history.seen, ...history.liked])
  const excluded = isEarlier ? new Set(listed) : seen
  const found = new Map<bigint, Found>()
  const foundOf = (id: bigint): Found =>
    found.get(id) ?? found.set(id, { offers: [], author: 0, engaged: undefined }).get(id)!
  const isWanted = (id: bigint): boolean => !excluded.has(id)

  const entries = yield* deps.skeleton.home(me, {
    maxId: undefined,
    sinceId: isEarlier ? 0n : Snowflake.floorAt(now - Tuning.memoryMillisOf(reader.scoring)),
    minId: 0n,
    limit: isEarlier ? home.max : Math.min(home.max, home.min + history.seen.length)
  })
  for (const { authorNo, id } of entries) {
    if (authorNo !== me.no && isWanted(id)) {
      found.set(id, { offers: ["followed_account"], author: authorNo, engaged: undefined })
    }
  }
  const small = yield* deps.commonLists.small
  for (const id of partOf((yield* deps.commonLists.newest).filter(isWanted), me.no, newestMax)) {
    const { offers } = foundOf(id)
    const isSmall = small.has(id) && Reader.ageOf(reader, id) < Score.engagementMillis
    if (offers.length === 0) offers.push(isSmall ? "small_account" : "recent")
  }
  for (const id of history.community) {
    if (isWanted(id)) foundOf(id).offers.push("community")
  }
  if (isEarlier) history.seen.filter(isWanted).slice(0, seenMax).forEach(foundOf)

  const answer = yield* deps.calls.recommend(me.id, {
    reader: me.no,
    ignored: ignoredBy(reader),
    liked: encodeIds(history.liked),
    offered: encodeIds([...found.keys()]),
    excluded: encodeIds([...excluded])
  })
  if (answer === null) return undefined
  const own = decodeIds(answer.own)
  for (const id of own) seen.add(id)
  const engagedWith = new Set(isEarlier ? [...own, ...history.liked] : [])
  const oldest = Snowflake.floorAt(now - Score.postAgeMillisMax)
  for (const one of decodePosts(answer.posts, answer.related)) {
    if (one.id >= oldest) foundOf(one.id).engaged = isEarlier ? unfaded(one, engagedWith.has(one.id)) : one
  }

  const scoring = scoringOf(reader, isEarlier)
  const all: Array<Entry> = []
  for (const [id, { author, engaged, offers }] of found) {
    if (!isWanted(id)) continue
    all.push({
      id,
      signals: Score.signalsOf(offers, engaged, offers.length === 0 ? 0 : Reader.ageOf(reader, id), scoring),
      factor: 1,
      followee: engaged?.followee ?? 0,
      kind: engaged?.kind ?? 0,
      state: "estimated",
      isEarlier,
      isStranger: author === 0,
      author,
      thread: id
    })
  }
  return { all, seen }
})
