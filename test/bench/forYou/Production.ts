/**
 * Runs the code of a front and a runner on a log of events: the search, the pipeline, the page and the job that learns.
 * Only the stores are replaced. Each item is a public post of its own author, published with its first event.
 */
import * as Controls from "@rookery/domain/forYou/Controls"
import * as Score from "@rookery/domain/forYou/Score"
import * as Tuning from "@rookery/domain/forYou/Tuning"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { smallFollowers } from "@rookery/front/features/forYou/CommonLists"
import * as Pages from "@rookery/front/features/forYou/Pages"
import * as Candidates from "@rookery/graph/forYou/Candidates"
import * as EngagementLog from "@rookery/graph/forYou/EngagementLog"
import { historyMax, learn } from "@rookery/graph/forYou/Learning"
import { answerOf } from "@rookery/graph/forYou/RecommendationsLive"
import { decodeIds, type RecommendRequest } from "@rookery/protocol/Recommendations"
import { likedMax, newestMax } from "@rookery/store/forYou/ForYouStore"
import { Effect } from "effect"
import type { Event } from "./Events.ts"

const settings: Score.Settings = { ...Score.defaults, automatic: ["fade", ...Tuning.learned] }

/** Authors are numbered from here on, above all people. */
const firstAuthor = 2 ** 30

/** `followers` is the number that each author has. `start` is the time of the first event, in seconds. */
export const make = (followers: number, start: number) => {
  const log = EngagementLog.make(Infinity, settings.fadeMillis)
  let candidates = Candidates.make(log, settings)
  let tuning: Tuning.Tuning | undefined
  const history: Array<EngagementLog.Engagement> = []
  const ids = new Map<number, bigint>()
  const items = new Map<bigint, number>()
  const likes = new Map<number, Array<bigint>>()
  const published: Array<bigint> = []
  const millisOf = (seconds: number): number =>
    Snowflake.epochMillis + 86_400_000 + Math.floor((seconds - start) * 1000)

  const add = ({ item, person, seconds }: Event): void => {
    if (!ids.has(item)) {
      const id = Snowflake.floorAt(millisOf(seconds)) + BigInt(item % 2 ** 22)
      ids.set(item, id)
      items.set(id, item)
      published.push(id)
    }
    const id = ids.get(item)!
    likes.set(person, [id, ...(likes.get(person) ?? []).slice(0, likedMax - 1)])
    // The database does not log likes of older posts.
    if (millisOf(seconds) - Snowflake.millisOf(id) > Score.postAgeMillisMax) return
    const [low, high, minute] = [Snowflake.low(id), Snowflake.high(id), Math.floor(millisOf(seconds) / 60_000)]
    history.push({ account: person, low, high, kind: Score.kinds.like, isEstablished: true, minute })
    log.add(history.at(-1)!)
  }

  /** One round of the job, on what the log still has. */
  const tune = (seconds: number) =>
    Effect.map(
      learn(history.slice(-Math.min(historyMax, log.size())), settings, tuning, millisOf(seconds)),
      (learned) => {
        tuning = learned
        candidates = Candidates.make(log, Tuning.apply(settings, tuning))
        return learned
      }
    )

  const postOf = (id: bigint) => {
    const no = firstAuthor + items.get(id)!
    const post = { language: null, sensitive: false, spoiler: "", replyTo: null }
    return {
      author: { row: { id: BigInt(no), no, followers, discoverable: true, disabledAt: null } },
      rendered: { id, visibility: "public", replyToAuthor: null, mentioned: [], tags: [], post },
      inner: undefined
    }
  }
  const recommend = ({ excluded, liked, offered, reader }: RecommendRequest, now: number) => {
    const own = candidates.ownOf(reader)
    const seeds = Candidates.seedsFrom(own, decodeIds(liked))
    const question = { reader, followees: [], seeds, offered: decodeIds(offered), excluded: decodeIds(excluded) }
    return answerOf([candidates.find(question, now)], own)
  }

  /** Returns the items of a person's first page. They have not read "For you" before. */
  const firstPage = (person: number, seconds: number, limit: number) => {
    const now = millisOf(seconds)
    const newest = published.slice(-newestMax).reverse().filter((id) =>
      now - Snowflake.millisOf(id) <= Score.postAgeMillisMax
    )
    const none = () => Effect.succeed([])
    const bits = new Map<number, number>()
    // The posts and accounts have only the fields that a ranking reads.
    const deps = {
      settings: {},
      overload: { isSaving: () => false },
      skeleton: { home: none },
      blocksAndMutes: { of: () => Effect.succeed(bits) },
      hydration: { posts: (some: ReadonlyArray<bigint>) => Effect.succeed(some.map(postOf)) },
      calls: { recommend: (_: bigint, request: RecommendRequest) => Effect.sync(() => recommend(request, now)) },
      commonLists: {
        newest: Effect.succeed(newest),
        small: Effect.succeed(new Set(followers < smallFollowers ? newest : [])),
        popular: Effect.die(new Error("the replay got no personal list"))
      },
      forYou: { addList: () => Effect.succeed(1n) }
    } as unknown as Pages.Needs
    const reader = {
      me: { id: BigInt(person), no: person } as Parameters<typeof Pages.first>[1]["me"],
      controls: Controls.defaults,
      showLess: [],
      bits,
      follows: () => false,
      rejected: new Set<bigint>(),
      scoring: Tuning.apply(settings, tuning),
      history: Effect.succeed({ seen: [], liked: likes.get(person) ?? [], community: [] }),
      now
    }
    return Effect.map(
      Pages.first(deps, reader, { limit, withEarlier: false, marksSeen: false }),
      (page) => page.items.map(({ rendered }) => items.get(rendered.id)!)
    )
  }
  return { add, tune, firstPage }
}
