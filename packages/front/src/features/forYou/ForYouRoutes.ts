/** The "For you" timeline, why it has a post, and the reader's controls. */
import * as Controls from "@rookery/domain/forYou/Controls"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, personal, type Route, withRateClass } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import * as ActivityFilter from "../activities/ActivityFilter.ts"
import type { Account } from "../auth/Identity.ts"
import type { Status } from "../posts/PostSchemas.ts"
import { addressOf } from "../RouteSteps.ts"
import * as Explanation from "./Explanation.ts"
import * as ForYouSchemas from "./ForYouSchemas.ts"
import * as Pages from "./Pages.ts"
import * as Reader from "./Reader.ts"

type Needs = Pages.Needs & Pick<Deps, "reader">

const path = "/api/x/timelines/for-you"

const cursorLengthMax = 1_000
const seenAtOnce = 100

const decodePage = Input.decoder(Schema.Struct({
  limit: Input.Offsets.limit,
  cursor: Schema.optionalKey(Input.shortText(cursorLengthMax)),
  earlier: Schema.optionalKey(Input.Flag),
  mark_seen: Schema.optionalKey(Input.Flag),
  activity_type: ActivityFilter.Types
}))
const decodeSeen = Input.decoder(Schema.Struct({ status_ids: Input.listOf(Input.Id, seenAtOnce) }))
const decodePost = Input.decoder(Schema.Struct({ status_id: Input.Id }))
const decodeMaybePost = Input.decoder(Schema.Struct({ status_id: Schema.optionalKey(Input.Id) }))
const decodeControls = Input.decoder(Schema.Struct({
  strangers: Schema.optionalKey(Input.WholeNumber),
  languages: Schema.optionalKey(Input.listOf(Schema.String, Controls.languagesMax))
}))

const isOff = notFound('The owner of this server has turned "For you" off')

const ifOn = <A extends Answer.Answer>(deps: Needs, route: Route<A>): Route<A> => ({
  ...route,
  handle: (request) => optionsOf(deps.settings).for_you ? route.handle(request) : Effect.fail(isOff)
})

/** Returns the list of statuses, each with its reason as a last key. */
const withReasons = (statuses: ReadonlyArray<Buffer>, reasons: ReadonlyArray<Pages.Reason>) => {
  const end = (i: number): string => `,"for_you":${JSON.stringify(reasons[i])}}${i < statuses.length - 1 ? "," : ""}`
  const parts = statuses.flatMap((status, i) => [status.subarray(0, -1), Buffer.from(end(i))])
  type Ranked = Status & { readonly for_you: Pages.Reason }
  return JsonText.unchecked<ReadonlyArray<Ranked>>(Buffer.concat([Buffer.from("["), ...parts, Buffer.from("]")]))
}

const timeline = (deps: Needs) =>
  personal("GET", path, "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const { activity_type, cursor, earlier = false, mark_seen = true, ...paging } = yield* decodePage(request.fields)
      const { limit } = Input.pageBounds(paging)
      const wanted = { limit, withEarlier: earlier, marksSeen: mark_seen }
      const activityTypes = activity_type === undefined ? undefined : Input.asList<string>(activity_type)
      const kept = `limit=${limit}${earlier ? "&earlier=true" : ""}${mark_seen ? "" : "&mark_seen=false"}` +
        (activityTypes ?? []).map((type) => `&activity_type%5B%5D=${encodeURIComponent(type)}`).join("")
      const reader = {
        ...yield* Reader.load(deps, me, cursor === undefined && !deps.overload.isSaving()),
        activityTypes
      }
      const page = yield* cursor === undefined
        ? Pages.first(deps, reader, wanted)
        : Pages.after(deps, reader, cursor, wanted)
      const statuses = yield* deps.reader.presentEach(me, page.items)
      return Answer.partial({
        ...Answer.bytes(withReasons(statuses, page.reasons)),
        link: page.next && `<${addressOf(deps, request)}?${kept}&cursor=${page.next}>; rel="next"`,
        ...(page.isPersonal ? {} : { headers: ["x-rookery-degraded", "popular"] })
      }, yield* deps.remotePosts.discovery.isPartial)
    }))

const explain = (deps: Needs) =>
  personal("GET", `${path}/explain`, "read:statuses", (request, me) =>
    Effect.gen(function*() {
      // Nobody learns here that a post exists which they may not see.
      const item = yield* deps.reader.one(me, (yield* decodePost(request.fields)).status_id)
      return Answer.json(yield* Explanation.explain(deps, yield* Reader.load(deps, me), item))
    }))

const markSeen = (deps: Needs) =>
  personal("POST", `${path}/seen`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const ids = new Set(Input.asList<bigint>((yield* decodeSeen(request.fields)).status_ids))
      if (ids.size > 0) yield* deps.forYou.markSeen(me.id, [...ids])
      return Answer.json({})
    }))

const controlsAnswer = (deps: Needs, me: Account) =>
  Effect.map(
    deps.forYou.choices(me.id),
    ({ controls, showLess }) => Answer.json({ ...controls, show_less: showLess.map(({ postId }) => String(postId)) })
  )

const setControls = (deps: Needs) =>
  personal("PUT", `${path}/controls`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodeControls(request.fields)
      const strangers = Number(input.strangers ?? 0)
      if (strangers < 0 || strangers > 100) {
        return yield* Effect.fail(invalid("Validation failed: strangers must be a percentage from 0 to 100"))
      }
      // A form cannot send an empty list, only an empty value.
      const languages = Input.asList<string>(input.languages).filter((tag) => tag !== "").map(Input.languageOf)
      if (!languages.every((language) => language !== undefined)) {
        return yield* Effect.fail(invalid("Validation failed: languages must be codes such as en or de"))
      }
      yield* deps.forYou.setControls(me.id, {
        ...(input.strangers === undefined ? {} : { strangers }),
        ...(input.languages === undefined ? {} : { languages: [...new Set(languages)] })
      })
      return yield* controlsAnswer(deps, me)
    }))

const showLess = (deps: Needs) =>
  personal("POST", `${path}/show_less`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const item = yield* deps.reader.one(me, (yield* decodePost(request.fields)).status_id)
      const { author, rendered } = item.inner ?? item
      const tags = rendered.tags.slice(0, Controls.showLessTagsMax)
      yield* deps.forYou.addShowLess(me.id, { postId: rendered.id, author: author.row.id, tags })
      return yield* controlsAnswer(deps, me)
    }))

const undoShowLess = (deps: Needs) =>
  personal("DELETE", `${path}/show_less`, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      yield* deps.forYou.removeShowLess(me.id, (yield* decodeMaybePost(request.fields)).status_id)
      return yield* controlsAnswer(deps, me)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(ifOn(deps, timeline(deps)), {
    summary: "Ranked posts that you have not seen here yet. Each call without a cursor starts a new list",
    input: decodePage,
    fields: {
      limit: "How many posts to return; the default is 20",
      cursor: "From the `Link` header of the page before",
      earlier: "If true, the best posts that you have seen or missed follow the new ones, with `earlier` in `for_you`",
      activity_type: "Only posts with one of these types",
      mark_seen: "If false, the page's posts do not count as seen until you report them"
    },
    answer: Output.partial(Output.paged(ForYouSchemas.RankedStatus)),
    errors: { 404: "The owner has turned it off" }
  }),
  documented(ifOn(deps, markSeen(deps)), {
    summary: 'Report posts of "For you" as seen',
    input: decodeSeen,
    answer: Output.empty
  }),
  documented(withRateClass("search", extra(ifOn(deps, explain(deps)))), {
    summary: 'Why a post is in your "For you" timeline, or why it is not',
    input: decodePost,
    answer: ForYouSchemas.RankExplanation
  }),
  documented(personal("GET", `${path}/controls`, "read:accounts", (_, me) => controlsAnswer(deps, me)), {
    summary: 'Your controls of "For you"',
    answer: ForYouSchemas.ForYouControls
  }),
  documented(setControls(deps), {
    summary: 'Change your controls of "For you"',
    input: decodeControls,
    fields: {
      strangers: "The share of posts by people whom you do not follow, from 0 to 100",
      languages:
        "The languages that you want, such as `en`. An empty list means all. People whom you follow always appear"
    },
    answer: ForYouSchemas.ForYouControls
  }),
  documented(showLess(deps), {
    summary: 'Hide a post from "For you" and from trends, and see less of its author and its hashtags',
    input: decodePost,
    answer: ForYouSchemas.ForYouControls
  }),
  documented(undoShowLess(deps), {
    summary: 'Take back a "show less"',
    input: decodeMaybePost,
    fields: { status_id: "The id of the post. Without it, all are taken back" },
    answer: ForYouSchemas.ForYouControls
  })
]
