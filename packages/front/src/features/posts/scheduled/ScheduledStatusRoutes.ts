/**
 * Scheduled posts. `POST /api/v1/statuses` creates them, and the runners publish them
 * (entities/posts/ScheduledPosts.ts).
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { unusable } from "@rookery/domain/media/Media"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type {
  NewScheduledPost,
  ScheduledPost,
  ScheduledPostStore,
  ScheduleRefusal
} from "@rookery/store/posts/ScheduledPostStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import { ApiError, invalid, notFound, withCode } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as LinkHeader from "../../../http/LinkHeader.ts"
import * as Output from "../../../http/Output.ts"
import { documented, personal, type Request, type Route, withRateClass } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import * as GroupInput from "../../groups/GroupInput.ts"
import * as MediaInput from "../../media/MediaInput.ts"
import * as Screening from "../../moderation/held/Screening.ts"
import { addressOf, outdated, retryIfOutdated } from "../../RouteSteps.ts"
import * as ClipsInPosts from "../../video/ClipsInPosts.ts"
import type * as NewStatus from "../NewStatus.ts"
import * as PostSchemas from "../PostSchemas.ts"
import * as StatusInput from "../StatusInput.ts"
import * as ScheduledEdit from "./ScheduledEdit.ts"
import * as ScheduledStatusJson from "./ScheduledStatusJson.ts"

interface Needs extends NewStatus.Needs, Screening.Needs {
  readonly scheduledPosts: ScheduledPostStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const idOf = (request: Request): Effect.Effect<bigint, ApiError> => {
  const id = Snowflake.parse(request.params[0]!)
  return id === undefined ? Effect.fail(notFound()) : Effect.succeed(id)
}

type Refusal = ScheduleRefusal | "Begun" | "NoMedia" | "Outdated" | "Reviewed"

const reasons: Readonly<Record<Refusal, ApiError>> = {
  Begun: withCode(new ApiError({ status: 409, error: "The post is being published" }), "being_published"),
  Outdated: outdated,
  TooSoon: withCode(invalid("Validation failed: Scheduled at must be at least 5 minutes in the future"), "too_early"),
  DayFull: withCode(
    invalid(
      `Validation failed: You have exceeded the limit of ${Limits.scheduledPostsPerDayMax} scheduled posts for that day`
    ),
    "limit_reached",
    Limits.scheduledPostsPerDayMax
  ),
  Full: withCode(
    invalid(`Validation failed: You have exceeded the limit of ${Limits.scheduledPostsMax} scheduled posts`),
    "limit_reached",
    Limits.scheduledPostsMax
  ),
  QueueFull: withCode(
    invalid("This post needs a moderator's approval, and too many posts are waiting for that. Try again later"),
    "too_many_held"
  ),
  Reviewed: withCode(
    invalid("A post that was held for a moderator cannot be changed. Delete it, and write a new one"),
    "reviewed_post"
  ),
  NoMedia: withCode(invalid(unusable), "attachment_gone")
}

const refused = (why: Refusal | undefined) => Effect.fail(why === undefined ? notFound() : reasons[why])

/** Answers with a scheduled post, or with the error. */
const answer = (
  { settings }: Needs,
  result: ScheduledPost | Refusal | undefined
) =>
  typeof result === "object"
    ? Effect.succeed(Answer.json(ScheduledStatusJson.entity(result, settings)))
    : refused(result)

/** `text` must be valid by `Input.Instant`. */
const timeOf = ({ settings }: Needs, text: string) => ({
  scheduledAt: IsoTime.instantOf(text)!,
  leadMillis: settings.limits.scheduleLeadMillis
})

/**
 * A hold is an error for the client. Mastodon's apps would take any success for a published post, or fail to read it and
 * try again, whereas they show the sentence of an error.
 */
const held = withCode(
  invalid("Your post is saved, and will appear once a moderator approves it. You do not need to send it again"),
  "held_for_review"
)

const rejected = withCode(invalid("A moderator has rejected this post"), "keyword_refused")

type NewPost = Pick<NewScheduledPost, "draft" | "heldFor" | "requestKey"> & { readonly scheduledAt: string | undefined }

/** Schedules or holds a post instead of publishing it. */
export const create = Effect.fnUntraced(function*(deps: Needs, me: Account, { scheduledAt, ...post }: NewPost) {
  const time = scheduledAt === undefined ? undefined : timeOf(deps, scheduledAt)
  const result = yield* deps.scheduledPosts.create({ ...post, account: me.id, time })
  const review = typeof result === "object" ? result.review : undefined
  if (review === "rejected") return yield* Effect.fail(rejected)
  if (review === "pending" || (review === "approved" && time === undefined)) return yield* Effect.fail(held)
  return yield* answer(deps, result)
})

const list = (deps: Needs) =>
  personal("GET", "/api/v1/scheduled_statuses", "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const posts = yield* deps.scheduledPosts.page(me.id, Input.cursorQuery(yield* decodePage(request.fields)))
      const link = LinkHeader.ofPage(
        addressOf(deps, request),
        request.rawQuery,
        LinkHeader.cursorsOf(posts.map(({ id }) => ({ cursor: id })))
      )
      return { ...Answer.json(posts.map((post) => ScheduledStatusJson.entity(post, deps.settings))), link }
    }))

const read = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/scheduled_statuses/:id",
    "read:statuses",
    (request, me) =>
      Effect.flatMap(
        idOf(request),
        (id) => Effect.flatMap(deps.scheduledPosts.find(me.id, id), (post) => answer(deps, post))
      )
  )

/** Returns the changes to the attachments that the post will have. Their details are not part of its draft. */
const mediaEditsOf = Effect.fnUntraced(
  function*(deps: Needs, me: Account, input: MediaInput.AttachedInput, { media = [] }: PostDraft) {
    const edits = (yield* MediaInput.editsOf(input, media)) ?? []
    return yield* ClipsInPosts.edited(deps, me.id, edits, MediaInput.thumbnailsOf(input))
  }
)

const edit = (deps: Needs) =>
  personal("PUT", "/api/v1/scheduled_statuses/:id", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const id = yield* idOf(request)
      const input = yield* StatusInput.decodeStatus(request.fields)
      const { external_id, media_attributes, scheduled_at, ...content } = input
      const post = yield* deps.scheduledPosts.find(me.id, id)
      const hasContent = Object.entries(content).some(([name, value]) => !(name === "status" && value === null))
      if (post !== undefined) yield* StatusInput.checkExternalId(external_id, post.draft)
      if (post === undefined || !(hasContent || scheduled_at || media_attributes)) return yield* answer(deps, post)
      if (post.review !== undefined && (hasContent || media_attributes)) return yield* refused("Reviewed")
      if (!hasContent) yield* GroupInput.checkScheduled(post)
      const draft = hasContent ? yield* ScheduledEdit.draftOf(deps, request, me, post, input) : undefined
      if (draft !== undefined && "status" in draft) return draft
      yield* deps.reader.threads.check(me.id, draft ?? post.draft)
      const wanted = scheduled_at ? timeOf(deps, scheduled_at) : undefined
      // Apps send the unchanged time along. For a post that has failed, any time asks for another attempt.
      const time = wanted?.scheduledAt === post.scheduledAt && post.failure === undefined ? undefined : wanted
      const media = media_attributes ? yield* mediaEditsOf(deps, me, input, post.draft) : []
      const verdict = draft || media.length > 0
        ? yield* Screening.ofDraft(deps, me.id, draft ?? post.draft, media)
        : undefined
      if (verdict !== undefined) return yield* Effect.fail(Screening.refusalOf(verdict))
      const change = { basis: post.draft, draft, media, time }
      return yield* answer(deps, yield* deps.scheduledPosts.change(me.id, id, change))
    }).pipe(retryIfOutdated))

const decodeRemoval = Input.decoder(Schema.Struct({ delete_media: Input.maybe(Input.Flag) }))

const remove = (deps: Needs) =>
  personal("DELETE", "/api/v1/scheduled_statuses/:id", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const keepsMedia = (yield* decodeRemoval(request.fields)).delete_media !== true
      const result = yield* deps.scheduledPosts.remove(me.id, yield* idOf(request), keepsMedia)
      return result === "Removed" ? Answer.json({}) : yield* refused(result)
    }))

const beingPublished = "The server is trying to publish the post right now"

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "My scheduled posts, and those that a keyword rule has held",
    input: decodePage,
    answer: Output.paged(PostSchemas.ScheduledStatus)
  }),
  documented(read(deps), { summary: "One scheduled post", answer: PostSchemas.ScheduledStatus }),
  documented(withRateClass("post", edit(deps)), {
    summary: "Change the time of a scheduled post, its content, or both. Fields that are left out stay",
    input: StatusInput.decodeStatus,
    fields: { external_id: "Only the present value is accepted" },
    answer: [PostSchemas.ScheduledStatus, Output.json(PostSchemas.InvalidStatus, "A field is invalid", 422)],
    errors: {
      403: "The thread or the group takes no such post from the caller",
      404: "The post is published or deleted, or its group, its parent or the quoted post is gone",
      409: `${beingPublished}, or too many requests change it at once`
    }
  }),
  documented(remove(deps), {
    summary: "Cancel a scheduled post",
    input: decodeRemoval,
    fields: { delete_media: "As for a published post" },
    answer: Output.empty,
    errors: { 409: beingPublished }
  })
]
