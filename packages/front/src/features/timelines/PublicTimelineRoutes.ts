/** The public timeline, hashtag timelines, the posts of apps' feeds, and hashtags. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as PostText from "@rookery/domain/formatting/PostText"
import * as Letters from "@rookery/domain/text/Letters"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { PublicTimelinePageQuery, PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, type Request, type Route, route } from "../../http/Route.ts"
import type { OpenTimeline } from "../../read/Discovery.ts"
import type { Page, SkeletonRead, Timeline } from "../../read/Reader.ts"
import { isPromoted } from "../../read/Rules.ts"
import * as ActivityFilter from "../activities/ActivityFilter.ts"
import * as FeedInput from "../feeds/FeedInput.ts"
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { addressOf, tagList, tagNamed, viewerOf } from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import type { PublicTimelineReads } from "./PublicTimelineReads.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "reader" | "remotePosts" | "settings"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly publicTimelineReads: PublicTimelineReads
  readonly publicTimelines: PublicTimelineStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

/** Maximum number of further hashtags in each of `any`, `all` and `none`. */
const otherTagsMax = 16

const Tags = Schema.optionalKey(Input.listOf(Input.shortText(TextTokens.nameOfTagMax), otherTagsMax))

const decodePublic = Input.decoder(Schema.Struct({
  ...ActivityFilter.Paging,
  local: Schema.optionalKey(Input.Flag),
  remote: Schema.optionalKey(Input.Flag),
  only_media: Schema.optionalKey(Input.Flag)
}))

const decodeTag = Input.decoder(Schema.Struct({
  ...ActivityFilter.Paging,
  any: Tags,
  all: Tags,
  none: Tags,
  local: Schema.optionalKey(Input.Flag),
  remote: Schema.optionalKey(Input.Flag),
  only_media: Schema.optionalKey(Input.Flag)
}))

const decodeFeed = Input.decoder(
  Schema.Struct({ ...ActivityFilter.Paging, only_media: Schema.optionalKey(Input.Flag) })
)

interface TimelineFilter {
  readonly local?: boolean
  readonly remote?: boolean
  readonly only_media?: boolean
}

type Ids = SkeletonRead<ApiError | StoreError>

type Filter = Pick<PublicTimelinePageQuery, "cells" | "onlyMedia" | "origin">

/**
 * Reads a timeline through a filter for the query parameters. `local` and `remote` together select everything, like
 * neither of them.
 */
const filtered = (
  { remotePosts: { discovery, filterFor } }: Needs,
  timeline: OpenTimeline,
  { local = false, only_media: onlyMedia = false, remote = false }: TimelineFilter,
  read: (filter: Filter) => Ids
): Pick<Timeline<ApiError | StoreError>, "skeleton" | "source"> => {
  const origin = local === remote ? undefined : filterFor(local ? "own" : "others")
  if (origin === "none") return { skeleton: () => Effect.succeed([]) }
  const filter = { onlyMedia, origin, cells: discovery.otherCells() }
  return { skeleton: read(filter), source: discovery.timeline(timeline, filter) }
}

/**
 * Reads the ids of a timeline. Timelines in memory do not know which posts have pictures or who owns them, so filtered
 * pages come from the database.
 */
const idsOf = (deps: Needs, timeline: string) => (filter: Filter): Ids => (query) =>
  filter.onlyMedia === true || filter.origin !== undefined || query.shownTo !== undefined
    ? deps.publicTimelines.page(timeline, { ...query, ...filter })
    : deps.publicTimelineReads.page(timeline, query)

const answer = (deps: Needs, request: Request, page: Page) =>
  Effect.map(
    deps.reader.present(viewerOf(request), page.items),
    (bytes) =>
      Answer.partial(
        Answer.bytes(bytes, LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors)),
        page.isPartial
      )
  )

const publicTimeline = (deps: Needs) =>
  route("GET", "/api/v1/timelines/public", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const input = yield* decodePublic(request.fields)
      const page = yield* deps.reader.readPage({
        viewer: viewerOf(request),
        context: "offered",
        ...filtered(deps, { _tag: "Public" }, input, idsOf(deps, PublicTimelines.publicTimeline)),
        belongs: isPromoted
      }, ActivityFilter.queryOf(input))
      return yield* answer(deps, request, page)
    }))

const keysOf = (tags: string | ReadonlyArray<string> | undefined): ReadonlyArray<string> =>
  Input.asList<string>(tags).map((tag) => TextTokens.tagKeyOf(tag)).filter((tag) => tag !== "")

const hashtagTimeline = (deps: Needs) =>
  route("GET", "/api/v1/timelines/tag/:hashtag", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const input = yield* decodeTag(request.fields)
      const tag = yield* tagNamed(request.params[0]!)
      const [any, all, none] = [keysOf(input.any), keysOf(input.all), keysOf(input.none)]
      const isPlain = any.length + all.length + none.length === 0
      const tags = { _tag: "Tags", any: [tag, ...any], all, none } as const
      const viewer = viewerOf(request)
      const bounds = ActivityFilter.queryOf(input)
      const page = isPlain
        // The timeline in memory may contain a post that lost the hashtag in an edit.
        // One that is not reindexed yet has the outdated key.
        ? yield* deps.reader.readPage({
          viewer,
          context: "offered",
          ...filtered(deps, tags, input, idsOf(deps, PublicTimelines.ofTag(tag))),
          belongs: (item) =>
            isPromoted(item) &&
            (item.rendered.tags.some((own) => own === tag || Letters.outdatedTagKey(own) === tag) ||
              PostText.hadTag(item.rendered.post, tag))
        }, bounds)
        : yield* deps.reader.readPage({
          viewer,
          context: "offered",
          belongs: isPromoted,
          ...filtered(
            deps,
            tags,
            input,
            (filter) => (query) => deps.publicTimelines.tagPage({ ...query, ...filter, ...tags })
          )
        }, bounds)
      return yield* answer(deps, request, page)
    }))

const feedTimeline = (deps: Needs) =>
  route("GET", "/api/x/feeds/:name/statuses", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const tag = yield* FeedInput.tagIn(request)
      const input = yield* decodeFeed(request.fields)
      const page = yield* deps.reader.readPage({
        viewer: viewerOf(request),
        context: "offered",
        ...filtered(
          deps,
          { _tag: "Tags", any: [tag], all: [], none: [] },
          input,
          idsOf(deps, PublicTimelines.ofTag(tag))
        ),
        // The timeline in memory may contain a post that left the feed in an edit.
        belongs: (item) => isPromoted(item) && Feeds.tagsOf(item.rendered.post).includes(tag)
      }, ActivityFilter.queryOf(input))
      return yield* answer(deps, request, page)
    }))

const one = (deps: Needs) => route("GET", "/api/v1/tags/:name", optional("read"), (request) =>
  Effect.gen(function*() {
    const name = yield* tagNamed(request.params[0]!)
    const [tag] = yield* tagList(deps, [name], viewerOf(request))
    return Answer.partial(Answer.json(tag!), yield* deps.remotePosts.discovery.isPartial)
  }))

const fields = { local: "Only posts of this site", remote: "Only posts of other sites" }

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(publicTimeline(deps), {
    summary: "All public posts, newest first",
    input: decodePublic,
    fields,
    answer: Output.partial(Output.paged(PostSchemas.Status))
  }),
  documented(hashtagTimeline(deps), {
    summary: "Public posts with a hashtag",
    input: decodeTag,
    fields: {
      ...fields,
      any: "Also posts with one of these hashtags",
      all: "Only posts that also have all of these",
      none: "No posts with one of these"
    },
    answer: Output.partial(Output.paged(PostSchemas.Status))
  }),
  documented(feedTimeline(deps), {
    summary: "The posts in a feed of my app, newest first. A server key can also read them without an account",
    input: decodeFeed,
    answer: Output.partial(Output.paged(PostSchemas.Status)),
    errors: { 403: FeedInput.onlyForApps }
  }),
  documented(one(deps), { summary: "One hashtag", answer: Output.partial(HashtagSchemas.Tag) })
]
