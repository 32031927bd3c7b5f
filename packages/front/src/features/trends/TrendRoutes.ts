/** Trending hashtags and posts. */
import type { ForYouStore } from "@rookery/store/forYou/ForYouStore"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, optional, personal, type Request, type Route, route } from "../../http/Route.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"
import { actionOn } from "../filters/PostFilters.ts"
import { isPromoted } from "../hashtags/ByTag.ts"
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { filtersOf, tagList, viewerOf } from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "reader" | "remotePosts" | "settings"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly forYou: ForYouStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const decodePage = Input.decoder(Schema.Struct(Input.Offsets))

/** Call it last, since a partial answer must not be cached. */
const marked = <A extends Answer.Answer>({ remotePosts }: Needs, answer: A) =>
  Effect.map(remotePosts.discovery.areTrendsPartial, (isPartial) => Answer.partial(answer, isPartial))

/** Trending hashtags. `/api/v1/trends` is the older name of this route. */
const tags = (deps: Needs, path: string) => route("GET", path, optional(), (request) =>
  Effect.gen(function*() {
    const { limit, offset } = Input.offsetBounds(yield* decodePage(request.fields), 10, 20)
    const filters = yield* filtersOf(deps, viewerOf(request))
    const names = (yield* deps.searchAndTrends.trendingTags)
      .filter((name) => actionOn(filters, "public", [`#${name}`]) !== "hide").slice(offset, offset + limit)
    const answer = Answer.json(yield* tagList(deps, names, viewerOf(request)))
    return yield* marked(deps, EdgeCaching.cacheable(request, deps.settings.limits, answer))
  }))

/** Answers with a page of trending posts. Hidden posts are removed before the page is cut, so that pages are full. */
const pageOf = <E>(deps: Needs, request: Request, ids: Effect.Effect<ReadonlyArray<bigint>, E>) =>
  Effect.gen(function*() {
    const { limit, offset } = Input.offsetBounds(yield* decodePage(request.fields), 20, 40)
    const viewer = viewerOf(request)
    const all = yield* ids
    const dismissed = viewer === undefined || all.length === 0 ? [] : yield* WithoutDatabase.orElse(
      Effect.map(deps.forYou.choices(viewer.id), ({ showLess }) => showLess.map(({ postId }) => postId)),
      []
    )
    const shown = yield* deps.reader.visible(viewer, all.filter((id) => !dismissed.includes(id)), "offered")
    // Posts may have been edited or narrowed, and authors sanctioned, after the trends were computed.
    const page = shown.filter(isPromoted).filter(({ author: { row }, rendered: { post } }) =>
      !post.sensitive && post.spoiler === "" && row.sensitized !== true
    ).slice(
      offset,
      offset + limit
    )
    return Answer.bytes(yield* deps.reader.present(viewer, page))
  })

const statuses = (deps: Needs) =>
  route(
    "GET",
    "/api/v1/trends/statuses",
    optional(),
    (request) =>
      Effect.flatMap(
        pageOf(deps, request, deps.searchAndTrends.trendingPosts),
        (answer) => marked(deps, EdgeCaching.cacheable(request, deps.settings.limits, answer))
      )
  )

const community = (deps: Needs) =>
  documented(
    personal(
      "GET",
      "/api/x/trends/community",
      "read:statuses",
      (request, me) =>
        Effect.flatMap(
          pageOf(deps, request, deps.searchAndTrends.communityPosts(me.no)),
          (answer) => marked(deps, answer)
        )
    ),
    {
      summary: "Trending posts by people in your community: a group of people who follow each other a lot",
      input: decodePage,
      answer: Output.partial(Output.json(
        Output.list(PostSchemas.Status),
        "At most 20 in all. Empty until the server has found your community, which it does once a day"
      ))
    }
  )

export const routes = (deps: Needs): ReadonlyArray<Route> =>
  [
    documented(tags(deps, "/api/v1/trends/tags"), {
      summary: "Trending hashtags",
      input: decodePage,
      answer: [Output.partial(Output.list(HashtagSchemas.Tag)), Output.notModified]
    }),
    documented(tags(deps, "/api/v1/trends"), {
      summary: "Trending hashtags, for older clients",
      input: decodePage,
      answer: [Output.partial(Output.list(HashtagSchemas.Tag)), Output.notModified]
    }),
    documented(statuses(deps), {
      summary: "Trending posts",
      input: decodePage,
      answer: [Output.partial(Output.list(PostSchemas.Status)), Output.notModified]
    }),
    community(deps)
  ].map(extra)
