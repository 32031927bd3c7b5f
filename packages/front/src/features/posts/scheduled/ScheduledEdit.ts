/**
 * Makes the new draft of a scheduled post, with the checks of a new post. A field that the request leaves out keeps its
 * value, so that an edit never widens the audience unasked.
 */
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import type { ScheduledPost } from "@rookery/store/posts/ScheduledPostStore"
import { Effect, Schema } from "effect"
import { invalid } from "../../../http/Errors.ts"
import { without } from "../../../http/input/Fields.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Request } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import * as HandedBack from "../../groups/HandedBack.ts"
import * as PollInput from "../../polls/PollInput.ts"
import * as AllowedMentions from "../mentions/AllowedMentions.ts"
import * as NewStatus from "../NewStatus.ts"
import type { StatusInput } from "../StatusInput.ts"
import * as ScheduledStatusJson from "./ScheduledStatusJson.ts"

const namesFeeds = Input.has("feeds")
const directInGroup = invalid(
  "A group's post cannot be a direct message. To leave the group, remove its @name, and send an empty group_id"
)
const decodeVisibility = Input.decoder(Schema.Struct({ visibility: Schema.optionalKey(Schema.Unknown) }))

/** Single fields change the poll, and a whole poll replaces it. An empty poll removes it, and so do pictures. */
const pollOf = ({ media_ids, poll }: StatusInput, kept: object | null) => {
  const hasMedia = Input.nonBlank<bigint | "">(media_ids).some((id) => id !== "")
  if (!poll || hasMedia || PollInput.asReplacement(poll) === null) return poll
  const given = without(poll, [null, ""])
  if (Object.keys(given).length === 0) return null
  return "options" in given && "expires_in" in given ? given : { ...kept, ...given }
}

/** Returns the draft, or the refusal of `allowed_mentions`. */
export const draftOf = Effect.fnUntraced(function*(
  deps: NewStatus.Needs,
  request: Request,
  me: Account,
  post: ScheduledPost,
  sent: StatusInput
) {
  if (sent.shown_at) return yield* NewStatus.noShownTime
  const { draft: before, group } = post
  const kept = ScheduledStatusJson.allParamsOf(post, deps.settings)
  const { externalId, feeds } = before.parts === undefined ? {} as Parts.Parts : Parts.read(before.parts)
  const fields = {
    ...kept,
    in_reply_to_id: before.replyTo?.toString() ?? null,
    group_id: kept.group_id ?? null,
    feeds: null,
    as_comment: false,
    ...request.fields,
    ...sent.poll && { poll: pollOf(sent, kept.poll) },
    status: HandedBack.restoredIn(sent.status ?? kept.text, before, group?.username, deps.settings.publicUrl),
    visibility: (yield* decodeVisibility(request.fields)).visibility || (kept.audience ?? kept.visibility)
  }
  const read = yield* NewStatus.readRequest(deps, { ...request, fields }, me)
  // An external id and feeds belong to the app that scheduled the post, whichever app edits it.
  const asked = { ...read, app: before.app ?? read.app, before: before.parts, externalId }
  const content = yield* NewStatus.checkContent(deps, asked)
  const audience = yield* NewStatus.decideAudience(deps, asked, content)
  const isMessage = typeof fields.visibility === "string" && Audience.meansMessage(fields.visibility)
  if (isMessage && audience.placed.group !== undefined) return yield* Effect.fail(directInGroup)
  const keepsFeeds = !namesFeeds(request.fields) && audience.quoting.visibility === "public"
  const draft = yield* NewStatus.buildDraft(
    deps,
    asked,
    content,
    keepsFeeds ? { ...audience, feeds: { feeds } } : audience
  )
  return (yield* AllowedMentions.refusalOf(deps, me.id, asked.input.allowed_mentions, content.mentions)) ?? draft
})
