/** Following an app's feeds. timelines/PublicTimelineRoutes.ts reads their posts. */
import * as Feeds from "@rookery/domain/feeds/Feeds"
import * as Limits from "@rookery/domain/Limits"
import type { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import * as HashtagChanges from "../hashtags/HashtagChanges.ts"
import { addressOf } from "../RouteSteps.ts"
import * as FeedInput from "./FeedInput.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "bus" | "calls" | "settings"> {
  readonly followedTags: FollowedTagStore["Service"]
}

const Feed = Output.entity("Feed", "An app's feed for a thing, such as a recipe", () => ({
  name: Output.about(Output.Text, "The app's own name for it"),
  following: Output.Flag
}))

const entity = (tag: string, following: boolean) => ({ name: Feeds.ofTag(tag)!.name, following })

const pageDefault = 100

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const setFollowed = (deps: Needs, following: boolean) =>
  personal(
    "POST",
    `/api/x/feeds/:name/${following ? "follow" : "unfollow"}`,
    "write:follows",
    (request, me) =>
      Effect.gen(function*() {
        const tag = yield* FeedInput.tagIn(request)
        const result = yield* deps.followedTags.set(me.id, tag, following)
        if (result._tag === "Full") {
          return yield* refuse(
            `You already follow the maximum number of feeds and hashtags (${Limits.followedTagsMax})`,
            "too_many_follows",
            Limits.followedTagsMax
          )
        }
        yield* HashtagChanges.followed(deps, me, result._tag === "Changed" ? result.outboxId : undefined)
        return Answer.json(entity(tag, following))
      })
  )

const one = (deps: Needs) =>
  personal("GET", "/api/x/feeds/:name", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const tag = yield* FeedInput.tagIn(request)
      return Answer.json(entity(tag, yield* deps.followedTags.has(me.id, tag)))
    }))

/** An account belongs to one app, so this needs no key. */
const list = (deps: Needs) =>
  personal("GET", "/api/x/followed_feeds", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const query = Input.cursorQuery(yield* decodePage(request.fields), pageDefault, Limits.followedTagsMax)
      const page = yield* deps.followedTags.feeds(me.id, query)
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(page))
      return { ...Answer.json(page.map(({ tag }) => entity(tag, true))), link }
    }))

const errors = { 403: FeedInput.onlyForApps }

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("follow", setFollowed(deps, true)), {
    summary: "Follow a feed of my app. Its posts appear in my home timeline",
    answer: Feed,
    errors
  }),
  documented(setFollowed(deps, false), { summary: "Unfollow a feed of my app", answer: Feed, errors }),
  documented(one(deps), { summary: "Whether I follow a feed of my app", answer: Feed, errors }),
  documented(list(deps), { summary: "The feeds that I follow", input: decodePage, answer: Output.paged(Feed) })
]
