/**
 * Loads contents of posts that another datacenter owns: from this datacenter's cache, or from a fetcher that asks the
 * owner once for all readers. Contents that do not arrive in time stay absent and are requested again soon.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import * as PartsBlob from "@rookery/domain/posts/PartsBlob"
import { narrower, type Post } from "@rookery/domain/posts/Post"
import type { PostSource } from "@rookery/front/read/RemotePosts"
import * as Metrics from "@rookery/observe/Metrics"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { defaults } from "../gossip/GossipContext.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import { nameOf, remoteOwnerOf, type Topology } from "../Topology.ts"
import type { PostContent } from "./PostContent.ts"
import { fetcherIdOf, RemoteContentFetcher } from "./RemoteContentFetcher.ts"
import { type CachedContent, saveCopies } from "./RemotePostCache.ts"

export interface PostContents {
  /** Returns posts with their contents. `later` lists posts whose content is not available yet. */
  readonly byIds: PostSource["byIds"]
  /** Adds the content to a post that an actor returned, if available. */
  readonly fill: (post: Post) => Effect.Effect<Post>
}

/** The steps of a sparse datacenter, whose requests for states bring the contents. */
export interface Completing {
  /** Returns the copies that this datacenter has. */
  readonly copiesOf: (ids: ReadonlyArray<PostId>) => Effect.Effect<Found>
  /**
   * Adds the contents to posts, and caches the contents in `received`. The fetchers get only what an available owner
   * has not sent: long texts may not fit into an answer. `waitedMillis` is the part of the page's wait that is
   * used up.
   */
  readonly complete: (
    posts: ReadonlyArray<Post>,
    cached?: Found,
    received?: ReadonlyArray<PostContent>,
    waitedMillis?: number
  ) => Effect.Effect<Effect.Success<ReturnType<PostSource["byIds"]>>>
}

/**
 * Adds the content to a post that was announced without content. Returns any other post unchanged. Either may be from
 * after a narrowing that the other does not know, so the narrower audience holds.
 */
export const withContent = (
  announced: Post,
  { language, media, mentions, parts, spoiler, text, version }: Omit<PostContent, "id">
): Post => {
  const { absent, ...post } = announced
  if (absent !== true) return announced
  const visibility = narrower(post.visibility, Parts.narrowedTo(parts) ?? "public")
  const readers = Audience.isOnlyMe(Audience.of(post)) ? [] : mentions
  return PartsBlob.attach({ ...post, language, media, mentions: readers, spoiler, text, version, visibility }, parts)
}

type Found = ReadonlyMap<PostId, CachedContent>
const none: Found = new Map()

const isEnough = (copy: CachedContent | undefined, { version }: PostContentCodec.Want): copy is CachedContent =>
  copy !== undefined && (copy === "missing" || copy.version >= version)

/** A page waits at most `waitMillis` for contents, and not at all for an owner that `isUnavailable`. */
export const make = (topology: Topology, waitMillis: number, isUnavailable: (owner: number) => boolean = () => false) =>
  Effect.gen(function*() {
    const { copies, copyAgeMillis = defaults.copyAgeMillis } = topology
    const posts = yield* PostStore
    const fetcher = yield* RemoteContentFetcher.client

    const askFetcher = (
      id: string,
      wants: ReadonlyArray<PostContentCodec.Want>,
      millis: number
    ): Effect.Effect<ReadonlyArray<readonly [PostId, CachedContent]>> =>
      fetcher(id).Fetch({ wants: PostContentCodec.encodeWants(wants) }).pipe(
        Effect.map((bytes) => {
          const { contents, later } = PostContentCodec.decodeAnswer(bytes)
          const answers = new Map<PostId, CachedContent>(contents.map((content) => [content.id, content]))
          for (const want of wants) {
            if (!answers.has(want.id) && !later.includes(want.id)) answers.set(want.id, "missing")
          }
          return [...answers]
        }),
        Effect.timeout(millis),
        Effect.catch((error) => Effect.as(Effect.logDebug("contents of remote posts are unavailable", error), []))
      )

    /** Asks all fetchers at once. Each has `millis` to answer. */
    const askFetchers = (wants: ReadonlyArray<PostContentCodec.Want>, millis: number) => {
      const available = wants.filter(({ id }) => {
        const owner = remoteOwnerOf(topology, id)
        return millis > 0 && owner !== undefined && !isUnavailable(owner)
      })
      const parts = [...Map.groupBy(available, ({ id }) => fetcherIdOf(remoteOwnerOf(topology, id)!, id))].flatMap((
        [id, own]
      ) =>
        Array.from(
          { length: Math.ceil(own.length / PostContentCodec.wantsMax) },
          (_, i) => [id, own.slice(i * PostContentCodec.wantsMax, (i + 1) * PostContentCodec.wantsMax)] as const
        )
      )
      return Effect.map(
        Effect.forEach(parts, ([id, own]) => askFetcher(id, own, millis), { concurrency: "unbounded" }),
        (answers): Found => new Map(answers.flat())
      )
    }

    const copiesOf: Completing["copiesOf"] = (ids) => Effect.catch(copies.get(ids), () => Effect.succeed(none))

    const find = Effect.fnUntraced(
      function*(wants: ReadonlyArray<PostContentCodec.Want>, known?: Found, received = none, millis = waitMillis) {
        if (wants.length === 0) return none
        const cached = known ?? (yield* copiesOf(wants.map(({ id }) => id)))
        const missed = wants.filter((want) => !isEnough(cached.get(want.id), want))
        Metrics.remoteContentCacheHits.value += wants.length - missed.length
        Metrics.remoteContentCacheMisses.value += missed.length
        const fetched = yield* askFetchers(missed.filter((want) => !isEnough(received.get(want.id), want)), millis)
        const found: Found = new Map([...cached, ...received, ...fetched])
        return found
      }
    )

    /** Returns posts of other datacenters that have no row here and were not deleted here. */
    const unknownAmong = (ids: ReadonlyArray<PostId>, found: ReadonlyArray<Post>) =>
      Effect.gen(function*() {
        const known = new Set(found.map((post) => post.id))
        const remote = ids.filter((id) => !known.has(id) && remoteOwnerOf(topology, id) !== undefined)
        if (remote.length === 0) return []
        const deleted = new Set(yield* posts.deletedAmong(remote))
        return remote.filter((id) => !deleted.has(id))
      })

    const merge = (found: ReadonlyArray<Post>, contents: Found): ReadonlyArray<Post> =>
      found.map((post) => {
        const copy = post.absent === true ? contents.get(post.id) : undefined
        return copy !== undefined && copy !== "missing" && copy.version >= post.version ? withContent(post, copy) : post
      })

    /** Reposts have no text, and so never need content. */
    const wantsOf = (found: ReadonlyArray<Post>) =>
      found.filter((post) => post.absent === true && post.repostOf === null).map(({ id, version }) => ({ id, version }))

    /** Separates the complete posts from the posts whose content may arrive later. */
    const outcome = (posts: ReadonlyArray<Post>, wants: ReadonlyArray<PostContentCodec.Want>, contents: Found) => {
      const available = merge(posts, contents).filter((post) => post.absent !== true || post.repostOf !== null)
      const ids = new Set(available.map((post) => post.id))
      const later = wants.map(({ id }) => id).filter((id) => !ids.has(id) && contents.get(id) !== "missing")
      Metrics.remoteContentUnavailable.value += later.length
      return { posts: available, later }
    }

    const complete: Completing["complete"] = Effect.fnUntraced(function*(announced, cached, received = [], waited = 0) {
      for (const { id } of received) {
        Metrics.remoteContentFetches.at(nameOf(topology, remoteOwnerOf(topology, id)!), "told").value++
      }
      yield* saveCopies(copies, copyAgeMillis, received)
      const wants = wantsOf(announced)
      const byId = new Map(received.map((one) => [one.id, one]))
      return outcome(announced, wants, yield* find(wants, cached, byId, waitMillis - waited))
    })

    const byIds: PostContents["byIds"] = (ids) =>
      Effect.gen(function*() {
        const found = yield* posts.byIds(ids)
        const unknown = yield* unknownAmong(ids, found)
        const wants = [...wantsOf(found), ...unknown.map((id) => ({ id, version: 0 }))]
        if (wants.length === 0) return { posts: found, later: [] }
        const contents = yield* find(wants)
        // The fetcher has stored rows for the posts that the owner returned.
        const arrived = unknown.filter((id) => typeof contents.get(id) === "object")
        return outcome(arrived.length === 0 ? found : [...found, ...(yield* posts.byIds(arrived))], wants, contents)
      })

    const fill: PostContents["fill"] = (post) =>
      post.absent !== true
        ? Effect.succeed(post)
        : Effect.map(find(wantsOf([post])), (contents) => merge([post], contents)[0]!)

    const contents: PostContents & Completing = { byIds, copiesOf, complete, fill }
    return contents
  })
