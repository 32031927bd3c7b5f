/** Hashtags that people feature on their profiles. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { FeaturedTag, FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, personal, type Request, type Route, route } from "../../http/Route.ts"
import { profileUrl } from "../accounts/AccountJson.ts"
import * as FeaturedProfiles from "../accounts/FeaturedProfiles.ts"
import type { Account } from "../auth/Identity.ts"
import { actionOn } from "../filters/PostFilters.ts"
import {
  activeAccount,
  anyAccount,
  filtersOf,
  ownAccount,
  shownTagNames,
  tagList,
  tagNamed,
  viewerOf
} from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import { spelledTagList } from "../search/SearchTags.ts"
import * as HashtagSchemas from "./HashtagSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "settings" | "remoteProfiles"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly relations: RelationStore["Service"]
  readonly savedPosts: SavedPostStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const suggestionsMax = 10

const decodeName = Input.decoder(Schema.Struct({ name: Schema.optionalKey(Input.shortText(TextTokens.nameOfTagMax)) }))

/** Makes the `FeaturedTag` entities of an account. */
const entities = (deps: Needs, username: string, tags: ReadonlyArray<FeaturedTag>) =>
  Effect.map(
    shownTagNames(deps, tags.map(({ tag }) => tag)),
    (nameOf) => tags.map(({ id, lastPostAt, posts, tag }) => ({
      id: String(id),
      name: nameOf(tag),
      url: `${profileUrl(deps.settings.publicUrl, username)}/tagged/${encodeURIComponent(tag)}`,
      statuses_count: String(posts),
      last_status_at: lastPostAt === null ? null : new Date(lastPostAt).toISOString().slice(0, 10)
    }))
  )

const own = (deps: Needs) =>
  personal("GET", "/api/v1/featured_tags", "read:accounts", (_, me) =>
    Effect.gen(function*() {
      const { username } = yield* ownAccount(deps, me)
      return Answer.json(yield* entities(deps, username, yield* deps.featuredTags.list(me.id)))
    }))

const ofAccount = (deps: Needs) =>
  route("GET", "/api/v1/accounts/:id/featured_tags", optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const owner = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const tags = owner.disabledAt === null ? yield* FeaturedProfiles.tagsOf(deps, owner.id) : []
      const viewer = viewerOf(request)
      const filters = viewer?.id === owner.id ? undefined : yield* filtersOf(deps, viewer)
      const shown = tags.filter(({ tag }) => actionOn(filters, "account", [`#${tag}`]) !== "hide")
      return Answer.json(yield* entities(deps, owner.username, shown))
    }))

const feature = (deps: Needs, me: Account, tag: string) =>
  Effect.flatMap(deps.featuredTags.feature(me.id, tag), (featured) =>
    featured === "Full"
      ? Effect.fail(
        withCode(
          invalid(
            `Validation failed: You have already featured the maximum number of hashtags (${Limits.featuredTagsMax})`
          ),
          "limit_reached",
          Limits.featuredTagsMax
        )
      )
      : Effect.succeed(featured))

const add = (deps: Needs) =>
  personal("POST", "/api/v1/featured_tags", "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { name = "" } = yield* decodeName(request.fields)
      const tag = yield* Effect.mapError(
        tagNamed(name.trim()),
        () => withCode(invalid("Validation failed: Name is not a hashtag"), "invalid_name")
      )
      const featured = yield* feature(deps, me, tag)
      const { username } = yield* activeAccount(deps, me.id)
      return Answer.json((yield* entities(deps, username, [featured]))[0]!)
    }))

const remove = (deps: Needs) =>
  personal("DELETE", "/api/v1/featured_tags/:id", "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const id = Snowflake.parse(request.params[0]!)
      const isGone = id !== undefined && (yield* deps.featuredTags.unfeature(me.id, { id }))
      return isGone ? Answer.json({}) : yield* Effect.fail(notFound())
    }))

const suggestions = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/featured_tags/suggestions",
    "read:accounts",
    (_, me) =>
      Effect.flatMap(
        deps.featuredTags.suggestions(me.id, suggestionsMax),
        (tags) => Effect.map(spelledTagList(deps, tags, me), (list) => Answer.json(list))
      )
  )

const setFeatured = (deps: Needs, name: "feature" | "unfeature") =>
  personal("POST", `/api/v1/tags/:id/${name}`, "write:accounts", (request: Request, me) =>
    Effect.gen(function*() {
      const tag = yield* tagNamed(request.params[0]!)
      yield* name === "feature" ? feature(deps, me, tag) : deps.featuredTags.unfeature(me.id, { tag })
      return Answer.json((yield* tagList(deps, [tag], me))[0]!)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(own(deps), { summary: "The hashtags on my profile", answer: Output.list(HashtagSchemas.FeaturedTag) }),
  documented(ofAccount(deps), {
    summary: "The hashtags on a profile",
    answer: Output.list(HashtagSchemas.FeaturedTag)
  }),
  documented(add(deps), {
    summary: "Put a hashtag on my profile",
    input: decodeName,
    required: ["name"],
    answer: HashtagSchemas.FeaturedTag
  }),
  documented(remove(deps), { summary: "Remove a hashtag from my profile", answer: Output.empty }),
  documented(suggestions(deps), {
    summary: "Hashtags that I use, and that are not on my profile",
    answer: Output.list(HashtagSchemas.Tag)
  }),
  documented(setFeatured(deps, "feature"), {
    summary: "Put a hashtag on my profile, by its name",
    answer: HashtagSchemas.Tag
  }),
  documented(setFeatured(deps, "unfeature"), {
    summary: "Remove a hashtag from my profile, by its name",
    answer: HashtagSchemas.Tag
  })
]
