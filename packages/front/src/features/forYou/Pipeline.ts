/** Ranks the posts for one reader: sources, score, filters and variety. Each page applies the visibility rules last. */
import * as Controls from "@rookery/domain/forYou/Controls"
import * as Score from "@rookery/domain/forYou/Score"
import * as Variety from "@rookery/domain/forYou/Variety"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { decodeIds, decodePosts, encodeIds } from "@rookery/protocol/Recommendations"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import * as ViewerContext from "../../read/ViewerContext.ts"
import { optionsOf } from "../../Settings.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import type { Entry } from "./Entries.ts"
import * as Reader from "./Reader.ts"

export interface Needs extends Reader.Needs, Pick<Deps, "calls" | "settings" | "skeleton"> {
  readonly scoring: Score.Settings
  readonly searchAndTrends: SearchAndTrends
}

/** Posts in a ranked list. */
export const listMax = 100

/** Entries of the home timeline, and newest posts of the server, that one ranking considers. */
const homeMax = 400
const newestMax = 60

/** Each round loads the best candidates that are left, until enough have passed the filters. */
const roundPosts = 120
const roundsMax = 4

/** New posts of the server that the first round loads whatever their score, for the places of small accounts. */
const newestLoaded = 20

/** An account with fewer followers is small. */
const smallFollowers = 100

interface Candidate {
  readonly id: bigint
  /** Before the post is loaded, `followed_account` also stands for hashtags, and `recent` for small accounts. */
  readonly offers: Array<Score.Offer>
  engaged?: Score.Engaged
}

export interface Candidates {
  readonly all: ReadonlyMap<bigint, Candidate>
  /** What the reader has seen or engaged with. */
  readonly seen: ReadonlySet<bigint>
}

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

/** Step one. Undefined if the reader's runner cannot search the recent engagement now. */
export const sources = (
  deps: Needs,
  reader: Reader.Reader
): Effect.Effect<Candidates | undefined, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { me } = reader
    const sinceId = Snowflake.floorAt(reader.now - Score.engagementMillis)
    const [history, home, community, newest] = yield* Effect.all([
      deps.forYou.history(me.id),
      deps.skeleton.home(me, { maxId: undefined, sinceId, minId: 0n, limit: homeMax }),
      deps.searchAndTrends.communityPosts(me.no),
      deps.commonLists.newest
    ], { concurrency: "unbounded" })
    const seen = new Set([...history.seen, ...history.liked])
    const all = new Map<bigint, Candidate>()
    const candidateOf = (id: bigint): Candidate => all.get(id) ?? all.set(id, { id, offers: [] }).get(id)!
    const offer = (source: Score.Offer, ids: ReadonlyArray<bigint>): void => {
      for (const id of ids) if (!seen.has(id)) candidateOf(id).offers.push(source)
    }
    offer("followed_account", home.filter(({ authorNo }) => authorNo !== me.no).map(({ id }) => id))
    offer("community", community)
    offer("recent", partOf(newest.filter((id) => !seen.has(id)), me.no, newestMax))
    const found = yield* deps.calls.recommend(me.id, {
      reader: me.no,
      ignored: ignoredBy(reader),
      liked: encodeIds(history.liked),
      offered: encodeIds([...all.keys()]),
      excluded: encodeIds([...seen])
    })
    if (found === null) return undefined
    for (const engaged of decodePosts(found.posts)) candidateOf(engaged.id).engaged = engaged
    for (const id of decodeIds(found.own)) {
      seen.add(id)
      all.delete(id)
    }
    return { all, seen }
  })

const ageOf = ({ now }: Reader.Reader, id: bigint): number => now - Snowflake.millisOf(id)

const offersOf = (reader: Reader.Reader, { offers }: Candidate, item: Hydrated): ReadonlyArray<Score.Offer> => {
  const { followers, id } = item.author.row
  const found = offers.filter((offer) => offer === "community")
  if (reader.follows(id)) return [...found, "followed_account"]
  if (Rules.followedTagOf(reader.bits, item) !== undefined) return [...found, "followed_hashtag"]
  if (!offers.includes("recent")) return found
  const isSmall = followers < smallFollowers && ageOf(reader, item.rendered.id) < Score.engagementMillis
  return [...found, isSmall ? "small_account" : "recent"]
}

/** Step two, for a loaded post. */
export const score = (deps: Needs, reader: Reader.Reader, candidate: Candidate, item: Hydrated): Entry => {
  const { engaged, id } = candidate
  const signals = Score.signalsOf(offersOf(reader, candidate, item), engaged, ageOf(reader, id), deps.scoring)
  // Otherwise popular posts would reach strangers without the review that trends need.
  if (optionsOf(deps.settings).trends_need_review && Reader.isStranger(reader, item)) delete signals.popular
  const factor = Controls.factorOf(reader.showLess, item.author.row.id, item.rendered.tags)
  return { id, signals, factor, followee: engaged?.followee ?? 0, kind: engaged?.kind ?? 0 }
}

/** Returns the ids of the candidates from home and of the others, each with the most promising first. */
const queuesOf = (deps: Needs, reader: Reader.Reader, { all }: Candidates) => {
  const sorted = Array.from(all.values(), ({ engaged, id, offers }) => ({
    id,
    offers,
    score: Score.sumOf(Score.signalsOf(offers, engaged, ageOf(reader, id), deps.scoring), deps.scoring)
  })).filter((one) => one.score > 0).sort((a, b) => b.score - a.score)
  const isHome = ({ offers }: Pick<Candidate, "offers">): boolean => offers.includes("followed_account")
  const others = sorted.filter((one) => !isHome(one))
  const newest = others.filter(({ offers }) => offers.includes("recent")).slice(0, newestLoaded)
  return {
    home: sorted.filter(isHome).map(({ id }) => id),
    others: [...new Set([...newest, ...others].map(({ id }) => id))]
  }
}

/** Step three. Loading a post costs more than all other steps, so only the best candidates get here. */
const filter = Effect.fnUntraced(function*(deps: Needs, reader: Reader.Reader, candidates: Candidates) {
  const { home, others } = queuesOf(deps, reader, candidates)
  const passed: Array<Hydrated> = []
  for (let round = 0; round < roundsMax && passed.length < listMax && home.length + others.length > 0; round++) {
    const fromHome = Math.max(Math.ceil(roundPosts * (1 - reader.controls.strangers / 100)), roundPosts - others.length)
    const ids = home.splice(0, fromHome)
    passed.push(...yield* Reader.admitted(deps, reader, [...ids, ...others.splice(0, roundPosts - ids.length)]))
  }
  return passed
})

/** Step four. A thread is known as far as its posts, or their parents, are candidates. */
const vary = (deps: Needs, reader: Reader.Reader, scored: ReadonlyArray<readonly [Hydrated, Entry]>) => {
  const threads = new Map<bigint, bigint>()
  const placeable = scored.toSorted(([, a], [, b]) => a.id < b.id ? -1 : 1).map(([item, entry]) => {
    const parent = item.rendered.replyToAuthor === null ? null : item.rendered.post.replyTo
    const thread = parent === null ? entry.id : threads.get(parent) ?? parent
    threads.set(entry.id, thread)
    return {
      entry,
      thread,
      score: Score.sumOf(entry.signals, deps.scoring) * entry.factor,
      author: item.author.row.no,
      isStranger: Reader.isStranger(reader, item),
      isSmall: entry.signals.small_account !== undefined
    }
  })
  return Variety.arrange(placeable.filter((one) => one.score > 0), reader.controls.strangers / 100, listMax)
    .map(({ entry }) => entry)
}

/** Returns the reader's list. Undefined if it cannot be ranked now. */
export const rank = (
  deps: Needs,
  reader: Reader.Reader
): Effect.Effect<ReadonlyArray<Entry> | undefined, ApiError | StoreError> =>
  Effect.gen(function*() {
    const candidates = yield* sources(deps, reader)
    if (candidates === undefined) return undefined
    const items = yield* filter(deps, reader, candidates)
    const scoredOf = (item: Hydrated) => score(deps, reader, candidates.all.get(item.rendered.id)!, item)
    return vary(deps, reader, items.map((item) => [item, scoredOf(item)]))
  })
