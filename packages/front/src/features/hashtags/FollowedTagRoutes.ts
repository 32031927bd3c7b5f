/** Following hashtags. Their public posts are in the follower's home timeline. */
import * as Limits from "@rookery/domain/Limits"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { FollowedTagStore } from "@rookery/store/hashtags/FollowedTagStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import { addressOf, tagList, tagNamed } from "../RouteSteps.ts"
import type { SearchAndTrends } from "../search/SearchAndTrends.ts"
import * as HashtagChanges from "./HashtagChanges.ts"
import * as HashtagSchemas from "./HashtagSchemas.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "bus" | "calls" | "settings"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly followedTags: FollowedTagStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const pageDefault = 100
const pageMost = 200

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const setFollowed = (deps: Needs, following: boolean) =>
  personal(
    "POST",
    `/api/v1/tags/:name/${following ? "follow" : "unfollow"}`,
    "write:follows",
    (request, me) =>
      Effect.gen(function*() {
        const tag = yield* tagNamed(request.params[0]!)
        const result = yield* deps.followedTags.set(me.id, tag, following)
        if (result._tag === "Full") {
          return yield* Effect.fail(
            withCode(
              invalid(
                `Validation failed: You already follow the maximum number of hashtags (${Limits.followedTagsMax})`
              ),
              "too_many_follows",
              Limits.followedTagsMax
            )
          )
        }
        yield* HashtagChanges.followed(deps, me, result._tag === "Changed" ? result.outboxId : undefined)
        return Answer.json((yield* tagList(deps, [tag], me))[0]!)
      })
  )

const list = (deps: Needs) =>
  personal("GET", "/api/v1/followed_tags", "read:follows", (request, me) =>
    Effect.gen(function*() {
      const page = yield* deps.followedTags.list(
        me.id,
        Input.cursorQuery(yield* decodePage(request.fields), pageDefault, pageMost)
      )
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(page))
      const tags = yield* tagList(deps, page.map(({ tag }) => tag), me)
      // The cached relations of the person may be a moment older than this list.
      return { ...Answer.json(tags.map((tag) => ({ ...tag, following: true }))), link }
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("follow", setFollowed(deps, true)), {
    summary: "Follow a hashtag. Its public posts appear in my home timeline",
    answer: HashtagSchemas.Tag
  }),
  documented(setFollowed(deps, false), { summary: "Unfollow a hashtag", answer: HashtagSchemas.Tag }),
  documented(list(deps), {
    summary: "The hashtags that I follow",
    input: decodePage,
    answer: Output.paged(HashtagSchemas.Tag)
  })
]
