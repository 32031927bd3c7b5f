/** Members read announcements, dismiss them and react to them. */
import { reactionsMax } from "@rookery/domain/community/Announcements"
import * as Reactions from "@rookery/domain/reactions/Reactions"
import type { AnnouncementStore } from "@rookery/store/community/AnnouncementStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, optional, personal, type Request, type Route, route } from "../../http/Route.ts"
import { found, idIn } from "../RouteSteps.ts"
import * as AnnouncementJson from "./AnnouncementJson.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly announcements: AnnouncementStore["Service"]
  readonly community: Community
}

const reactionPath = "/api/v1/announcements/:id/reactions/:name"

const reactionFields = { name: "An emoji, or the shortcode of a custom one" }

export const routes = ({ announcements, community, settings }: Needs): ReadonlyArray<Route> => {
  const board = community.announcements
  const shownIn = (request: Request) =>
    Effect.tap(idIn(request), (id) => found(AnnouncementJson.shownOn(board.current()).find((one) => one.id === id)))
  const nameIn = ({ params: [, name] }: Request) => {
    const known = Reactions.nameOf(name!, (shortcode) => community.emoji.current().byShortcode.has(shortcode))
    return known === undefined ? refuse("Name is not a recognized emoji", "unknown_choice") : Effect.succeed(known)
  }
  const done = Answer.json({})
  return [
    // Apps ask when they start, some of them before the log-in. Only members get announcements.
    documented(
      core(route("GET", "/api/v1/announcements", optional(), ({ identity }) => {
        const now = board.current()
        const me = identity?.account
        const shown = me ? AnnouncementJson.shownOn(now) : []
        return Effect.map(
          me && shown.length > 0 ? announcements.actionsOf(me.id) : Effect.succeed([]),
          (actions) => Answer.json(shown.map((one) => AnnouncementJson.entity(one, now, settings, actions)))
        )
      })),
      {
        summary: "The current announcements. Without an account, the list is empty",
        answer: Output.list(CommunitySchemas.Announcement)
      }
    ),
    documented(
      personal(
        "POST",
        "/api/v1/announcements/:id/dismiss",
        "write:accounts",
        (request, me) => Effect.as(Effect.flatMap(shownIn(request), (id) => announcements.dismiss(me.id, id)), done)
      ),
      { summary: "Mark an announcement as read", answer: Output.empty }
    ),
    documented(
      personal(
        "PUT",
        reactionPath,
        "write:favourites",
        Effect.fnUntraced(function*(request, me) {
          const result = yield* announcements.react(me.id, yield* shownIn(request), yield* nameIn(request))
          if (result === "NotFound") return yield* Effect.fail(notFound())
          if (result === "Full") {
            return yield* refuse(
              `An announcement can have at most ${reactionsMax} different reactions`,
              "too_many_reactions",
              reactionsMax
            )
          }
          return yield* Effect.as(board.reload, done)
        })
      ),
      {
        summary: "React to an announcement",
        fields: reactionFields,
        answer: Output.empty,
        errors: { 422: "This is no emoji, or the announcement has too many different ones" }
      }
    ),
    documented(
      personal(
        "DELETE",
        reactionPath,
        "write:favourites",
        Effect.fnUntraced(function*(request, me) {
          yield* announcements.unreact(me.id, yield* shownIn(request), yield* nameIn(request))
          return yield* Effect.as(board.reload, done)
        })
      ),
      { summary: "Take back a reaction", fields: reactionFields, answer: Output.empty }
    )
  ]
}
