/** Sends `profile_changed` to the web apps that show a person's or a group's page, after an edit of its profile or pins. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import type { ProfileEdited } from "@rookery/protocol/BusMessages"
import { Effect, Latch, type Scope } from "effect"
import * as Invalidations from "../../../cache/Invalidations.ts"
import type { Deps } from "../../../Deps.ts"
import type { Request, Route } from "../../../http/Route.ts"
import * as Client from "../Client.ts"
import * as Frames from "../Frames.ts"
import * as StreamNames from "../StreamNames.ts"
import * as Subscriptions from "../Subscriptions.ts"
import * as AllStreams from "./AllStreams.ts"

/** Writes with these patterns change the caller's profile. */
const ownPatterns = [
  "accounts/update_credentials",
  ...["profile", "profile/avatar", "profile/header"],
  ...["statuses/:id/pin", "statuses/:id/unpin"]
].map((end) => `/api/v1/${end}`)

const groupPatterns = ["", "/avatar", "/header", "/pins/:status", "/important/:status"]
  .map((end) => `/api/x/groups/:id${end}`)

/** `source` has private settings, such as the language of new posts. Nobody else may learn when they change. */
const isPrivate = ({ fields, files }: Request): boolean => files.size === 0 && Object.keys(fields).join() === "source"

/** Tells all fronts of a successful edit. */
export const announceEdits = (deps: Pick<Deps, "bus">) => (route: Route): Route => {
  const isGroup = groupPatterns.includes(route.pattern)
  return route.method === "GET" || !(isGroup || ownPatterns.includes(route.pattern)) ? route : {
    ...route,
    handle: (request) =>
      Effect.tap(route.handle(request), () => {
        if (isPrivate(request)) return Effect.void
        const by = String(request.identity?.account?.id)
        return Invalidations.publish(deps, {
          _tag: "ProfileEdited",
          accountId: isGroup ? request.params[0]! : by,
          isGroup,
          by
        })
      })
  }
}

type Edit = typeof ProfileEdited.Type

/** The edits of this time cause one pass over the open streams. */
const gatherMillis = 1_000

/** Returns the function that takes the announcements. */
export const start = Effect.fnUntraced(function*(
  open: ReadonlySet<Client.Client>,
  bufferMax: number
): Effect.fn.Return<(edit: Edit) => void, never, Scope.Scope> {
  /** The last editor, by the id of a person or by the key of a group's stream. That stream checks who may read the group. */
  let editors = new Map<string, string>()
  const due = Latch.makeUnsafe(false)

  const tellViewers = Effect.suspend(() => {
    const edited = editors
    editors = new Map()
    return AllStreams.forEach(open, (client) => {
      if (!client.isWebApp) return
      // The editor's web apps know of the edit already.
      const isNews = (shown: string): boolean => edited.has(shown) && edited.get(shown) !== String(client.account.id)
      if ([client.profile ?? "", ...Subscriptions.streamsOf(client)].some(isNews)) {
        Client.send(client, Frames.profileChanged, "user", bufferMax)
      }
    })
  })
  yield* Jobs.start(
    { name: "edited-profiles", everyMillis: Infinity, isDelayed: true, due },
    Effect.delay(tellViewers, gatherMillis)
  )

  return ({ accountId, by, isGroup }) => {
    const id = Snowflake.parse(accountId)
    if (id === undefined) return
    editors.set(isGroup ? StreamNames.ofGroup(id) : accountId, by)
    due.openUnsafe()
  }
})
