/** Admins write announcements. */
import { type Announcement, announcementsMax, textMax } from "@rookery/domain/community/Announcements"
import * as IsoTime from "@rookery/domain/text/IsoTime"
import type { AnnouncementDraft, AnnouncementStore } from "@rookery/store/community/AnnouncementStore"
import { Clock, Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { refuse, requiredText } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Request, Route } from "../../http/Route.ts"
import { actOf, administrative, decodeReason } from "../moderation/AdminAccess.ts"
import { found, idIn, outdated, retryIfOutdated } from "../RouteSteps.ts"
import * as AnnouncementJson from "./AnnouncementJson.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Markdown from "./Markdown.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly announcements: AnnouncementStore["Service"]
  readonly community: Community
}

const Time = Input.maybe(Schema.Union([Schema.Literal(""), Input.Instant]))

const decode = Input.decoder(
  Schema.Struct({
    text: Schema.optionalKey(Input.Text),
    content_type: Schema.optionalKey(Schema.Literals(["text/plain", "text/markdown"])),
    starts_at: Time,
    ends_at: Time
  })
)

const timeOf = (given: string | null | undefined, before: number | null): number | null =>
  given === undefined ? before : IsoTime.instantOf(given ?? "") ?? null

const read = Effect.fnUntraced(function*(request: Request, before: AnnouncementDraft) {
  const input = yield* decode(request.fields)
  const isMarkdown = input.content_type === undefined
    ? before.isMarkdown === true
    : input.content_type === "text/markdown"
  const typed = input.text ?? before.text
  const text = yield* requiredText("Text", isMarkdown ? Markdown.withPlainBreaks(typed) : typed, textMax)
  if (isMarkdown) yield* Markdown.check(text)
  const [startsAt, endsAt] = [timeOf(input.starts_at, before.startsAt), timeOf(input.ends_at, before.endsAt)]
  if (startsAt !== null && endsAt !== null && endsAt <= startsAt) {
    return yield* refuse("The end must be after the start", "too_early")
  }
  return { text, isMarkdown, startsAt, endsAt }
})

const fields = {
  text: `At most ${textMax} characters`,
  content_type: "`text/plain` (the default) or `text/markdown`",
  starts_at: "From when members see it. Null: at once",
  ends_at: "Until when they see it. Null: until it is deleted"
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { announcements, community: { announcements: board }, settings } = deps
  const entity = (one: Announcement) => ({
    ...AnnouncementJson.entity(one, board.current(), settings),
    text: one.text,
    content_type: one.isMarkdown === true ? "text/markdown" : "text/plain"
  } as const)
  const saved = (one: Announcement) => Effect.map(board.reload, () => Answer.json(entity(one)))
  return [
    administrative(deps, "GET", "announcements", "admin:read", {
      summary: "All announcements, newest first. Also those that have not started or have ended",
      answer: Output.list(CommunitySchemas.AdminAnnouncement)
    }, () => Effect.map(board.reload, () => Answer.json(board.current().all.map(entity).toReversed()))),
    administrative(
      deps,
      "POST",
      "announcements",
      "admin:write",
      {
        summary: "Add an announcement",
        input: [decode, decodeReason],
        fields,
        required: ["text"],
        answer: CommunitySchemas.AdminAnnouncement
      },
      Effect.fnUntraced(function*(request, me) {
        const draft = yield* read(request, { text: "", startsAt: null, endsAt: null })
        const now = yield* Clock.currentTimeMillis
        if (draft.endsAt !== null && draft.endsAt <= now) {
          return yield* refuse("The end must be in the future", "too_early")
        }
        const added = yield* announcements.add(draft, yield* actOf(request, me))
        return yield* added === undefined
          ? refuse(
            `There can be at most ${announcementsMax} announcements: delete old ones`,
            "limit_reached",
            announcementsMax
          )
          : saved(added)
      })
    ),
    administrative(
      deps,
      "PATCH",
      "announcements/:id",
      "admin:write",
      {
        summary: "Change an announcement. Fields that are left out stay as they are",
        input: [decode, decodeReason],
        fields,
        answer: CommunitySchemas.AdminAnnouncement
      },
      Effect.fnUntraced(function*(request, me) {
        const id = yield* idIn(request)
        const before = yield* found((yield* announcements.all).find((one) => one.id === id))
        const changed = yield* announcements.change(before, yield* read(request, before), yield* actOf(request, me))
        return yield* changed === undefined ? Effect.fail(outdated) : saved(changed)
      }, (edit) => retryIfOutdated(edit))
    ),
    administrative(
      deps,
      "DELETE",
      "announcements/:id",
      "admin:write",
      {
        summary: "Delete an announcement with its reactions",
        input: decodeReason,
        answer: CommunitySchemas.AdminAnnouncement
      },
      Effect.fnUntraced(function*(request, me) {
        return yield* saved(yield* found(yield* announcements.remove(yield* idIn(request), yield* actOf(request, me))))
      })
    )
  ]
}
