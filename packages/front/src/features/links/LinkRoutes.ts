/** Trending links, their review, and the timeline of a link. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Links from "@rookery/domain/links/Links"
import type { LinkTrendStore, SharedLink } from "@rookery/store/links/LinkTrendStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { TrendReviewStore } from "@rookery/store/trends/TrendReviewStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import { hostOf } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import * as EdgeCaching from "../../http/EdgeCaching.ts"
import { notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, optional, type Route, route } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import { isPromoted } from "../../read/Rules.ts"
import { actionOn } from "../filters/PostFilters.ts"
import { historyOf } from "../hashtags/TagJson.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { addressOf, filtersOf, found, viewerOf } from "../RouteSteps.ts"
import { reviewRoutes } from "../trends/TrendReviewRoutes.ts"
import * as LinkSchemas from "./LinkSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "reader" | "remotePosts" | "settings"> {
  readonly linkTrends: LinkTrendStore["Service"]
  readonly reviews: TrendReviewStore["Service"]
  /** Cached for a moment. */
  readonly trendingLinks: Effect.Effect<ReadonlyArray<SharedLink>, StoreError>
}

const decodePage = Input.decoder(Schema.Struct(Input.Offsets))

const decodeTimeline = Input.decoder(Schema.Struct({ ...Input.Paging, url: Input.maybe(Input.shortText(8_192)) }))

/** The URL under which the card of the post counts. It may have been edited since its link was counted. */
const urlOf = ({ settings }: Needs, { rendered: { post } }: Hydrated): string | undefined =>
  Links.cardOf(post, Links.linkOf(post, hostOf(settings.publicUrl)))?.url

/** Takes the card of each link from one of its posts, as a visitor sees it. Leaves out links without such a post. */
const entitiesOf = Effect.fnUntraced(function*(deps: Needs, links: ReadonlyArray<SharedLink>) {
  const visible = yield* deps.reader.visible(undefined, links.flatMap(({ posts }) => posts), "offered")
  const shown = links.flatMap((link) => {
    const item = visible.filter(isPromoted).find((one) =>
      link.posts.includes(one.rendered.id) && urlOf(deps, one) !== undefined
    )
    return item === undefined ? [] : [{ link, item }]
  })
  const statuses = JsonText.parse(yield* deps.reader.present(undefined, shown.map(({ item }) => item)))
  return shown.map(({ item, link: { days, id } }, i) => ({
    id,
    entity: { ...statuses[i]!.card!, url: urlOf(deps, item)!, history: historyOf(days) }
  }))
})

const trending = (deps: Needs) =>
  route("GET", "/api/v1/trends/links", optional(), (request) =>
    Effect.gen(function*() {
      const { limit, offset } = Input.offsetBounds(yield* decodePage(request.fields), 10, 20)
      const [links, filters] = [yield* deps.trendingLinks, yield* filtersOf(deps, viewerOf(request))]
      const pageOf = <A>(all: ReadonlyArray<A>): ReadonlyArray<A> => all.slice(offset, offset + limit)
      // Filters need the cards, and must not leave a page short.
      const cards = (yield* entitiesOf(deps, filters === undefined ? pageOf(links) : links)).flatMap(({ entity }) => {
        const { author_name, description, image_description, provider_name, title, url } = entity
        const action = actionOn(filters, "public", [
          title,
          description,
          provider_name,
          author_name,
          image_description,
          url
        ])
        return action === "hide" ? [] : [action === "blur" ? { ...entity, image: null } : entity]
      })
      const page = filters === undefined ? cards : pageOf(cards)
      const answer = EdgeCaching.cacheable(request, deps.settings.limits, Answer.json(page))
      return Answer.partial(answer, yield* deps.remotePosts.discovery.areTrendsPartial)
    }))

const timeline = (deps: Needs) =>
  route("GET", "/api/v1/timelines/link", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const input = yield* decodeTimeline(request.fields)
      const parsed = URL.parse(input.url ?? "")
      const url = parsed === null ? undefined : Links.normalised(parsed)
      if (url === undefined) return Answer.json([])
      const viewer = viewerOf(request)
      const { cursors, isPartial = false, items } = yield* deps.reader.readPage({
        viewer,
        context: "offered",
        skeleton: (query) => deps.linkTrends.page(url, query),
        source: deps.remotePosts.discovery.timeline({ _tag: "Link", url }, {}),
        belongs: (item) => isPromoted(item) && urlOf(deps, item) === url
      }, Input.pageBounds(input))
      if (items.length === 0 && !isPartial && !(yield* deps.linkTrends.isShared(url))) {
        return yield* Effect.fail(notFound())
      }
      const headers = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors)
      return Answer.partial(Answer.bytes(yield* deps.reader.present(viewer, items), headers), isPartial)
    }))

const reviewedLinks = (deps: Needs) => reviewRoutes(deps, {
  kind: "link",
  path: "links",
  fields: () => ({ id: Output.Id, ...LinkSchemas.TrendingLink.fields() }),
  candidates: deps.linkTrends.candidates,
  keyOf: (id) => found(Snowflake.parse(id)?.toString()),
  show: Effect.fnUntraced(function*(ids: ReadonlyArray<string>) {
    const shown = yield* entitiesOf(deps, yield* deps.linkTrends.describe(ids))
    return shown.map(({ entity, id }) => ({ key: id, entity: { id, ...entity }, about: { subject: entity.url } }))
  })
})

/** A publisher's id is its host name. So the staff can decide about one before its first link. */
const reviewedPublishers = (deps: Needs) => reviewRoutes(deps, {
  kind: "publisher",
  path: "links/publishers",
  fields: () => ({ id: Output.about(Output.Id, "The host name"), domain: Output.Text }),
  candidates: deps.linkTrends.publishers,
  keyOf: (id) =>
    found(id.length <= 253 && id.includes(".") && URL.parse(`http://${id}`)?.hostname === id ? id : undefined),
  show: (hosts) =>
    Effect.succeed(hosts.map((host) => ({ key: host, entity: { id: host, domain: host }, about: { subject: host } })))
})

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(extra(trending(deps)), {
    summary: "Trending links",
    input: decodePage,
    answer: [Output.partial(Output.list(LinkSchemas.TrendingLink)), Output.notModified]
  }),
  documented(timeline(deps), {
    summary: "Public posts that share a link",
    input: decodeTimeline,
    required: ["url"],
    answer: Output.partial(Output.paged(PostSchemas.Status)),
    errors: { 404: "Nobody has shared it" }
  }),
  ...reviewedLinks(deps),
  ...reviewedPublishers(deps)
]
