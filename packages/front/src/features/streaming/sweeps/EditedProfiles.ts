/** Sends `profile_changed` to the web apps that show a person's or a group's page, after an edit of its profile or pins. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import type { ProfileEdited } from "@rookery/protocol/BusMessages"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import { Array as Arrays, Effect, Latch, type Scope } from "effect"
import * as Invalidations from "../../../cache/Invalidations.ts"
import type { Deps } from "../../../Deps.ts"
import type { Answer } from "../../../http/Answer.ts"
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

/** The routes for pins answer with the post. */
const isForFollowers = ({ pattern }: Route, { body }: Answer): boolean =>
  pattern.startsWith("/api/v1/statuses/") && JSON.parse(Buffer.from(body).toString()).visibility === "private"

/** Tells all fronts of a successful edit. */
export const announceEdits = (deps: Pick<Deps, "bus">) => (route: Route): Route => {
  const isGroup = groupPatterns.includes(route.pattern)
  return route.method === "GET" || !(isGroup || ownPatterns.includes(route.pattern)) ? route : {
    ...route,
    handle: (request) =>
      Effect.tap(route.handle(request), (answer) => {
        if (isPrivate(request)) return Effect.void
        const by = String(request.identity?.account?.id)
        return Invalidations.publish(deps, {
          _tag: "ProfileEdited",
          accountId: isGroup ? request.params[0]! : by,
          isGroup,
          isForFollowers: isForFollowers(route, answer),
          by
        })
      })
  }
}

type Edit = typeof ProfileEdited.Type

/** The edits of this time cause one pass over the open streams. */
const gatherMillis = 1_000

/** The limit of `RelationStore.between`. */
const visitorsPerStatement = 1_000

/** Returns the function that takes the announcements. */
export const start = Effect.fnUntraced(function*(
  relations: RelationStore["Service"],
  open: ReadonlySet<Client.Client>,
  bufferMax: number
): Effect.fn.Return<(edit: Edit) => void, never, Scope.Scope> {
  /** The last edit, by the id of a person or by the key of a group's stream. That stream checks who may read the group. */
  let edits = new Map<string, Edit>()
  const due = Latch.makeUnsafe(false)

  const tellViewers = Effect.gen(function*() {
    const edited = edits
    edits = new Map()
    const told = new Set<Client.Client>()
    const visitors: Array<{ readonly client: Client.Client; readonly edit: Edit }> = []
    yield* AllStreams.forEach(open, (client) => {
      if (!client.isWebApp) return
      for (const shown of [client.profile ?? "", ...Subscriptions.streamsOf(client)]) {
        const edit = edited.get(shown)
        // The editor's web apps know of the edit already.
        if (edit === undefined || edit.by === String(client.account.id)) continue
        if (edit.isGroup) told.add(client)
        else visitors.push({ client, edit })
      }
    })
    for (const [{ accountId, isForFollowers }, some] of Map.groupBy(visitors, ({ edit }) => edit)) {
      const rows = (yield* Effect.forEach(
        Arrays.chunksOf(some.map(({ client }) => client.account.id), visitorsPerStatement),
        (ids) => relations.between(AccountId.make(BigInt(accountId)), ids)
      )).flat()
      const allowed = new Set(
        rows.filter((row) => !row.blocking && !row.blockedBy && (isForFollowers !== true || row.followedBy)).map((
          { id }
        ) => id)
      )
      for (const { client } of some) if (allowed.has(client.account.id)) told.add(client)
    }
    yield* AllStreams.forEach(told, (client) => {
      if (open.has(client)) Client.send(client, Frames.profileChanged, "user", bufferMax)
    })
  })
  yield* Jobs.start(
    { name: "edited-profiles", everyMillis: Infinity, isDelayed: true, due },
    Effect.delay(tellViewers, gatherMillis)
  )

  return (edit) => {
    const id = Snowflake.parse(edit.accountId)
    if (id === undefined) return
    const shown = edit.isGroup ? StreamNames.ofGroup(id) : edit.accountId
    const earlier = edits.get(shown) ?? edit
    edits.set(shown, { ...edit, isForFollowers: edit.isForFollowers === true && earlier.isForFollowers === true })
    due.openUnsafe()
  }
})
