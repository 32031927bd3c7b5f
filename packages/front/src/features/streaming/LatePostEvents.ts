/** Retries of the events of home streams (`EventRetries.ts`). */
import * as EventBatch from "@rookery/protocol/internal/EventBatch"
import { Effect } from "effect"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import { type Versions, versionsOf } from "./channels/VersionGuard.ts"
import * as Client from "./Client.ts"
import * as EventRetries from "./EventRetries.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface Needs extends HomeEvents.HomeEventDeps {
  readonly people: People.People
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
  readonly retries: EventRetries.EventRetries
  /** Whether the author has reposted the same post shortly before (HomeEvents.ts). */
  readonly isRepostedAgain: (item: Hydrated) => boolean
  readonly bufferMax: number
}

/** People for whom rules and viewer states are loaded at the same time. */
const peopleAtOnce = 64

/** A resumable stream needs no retry: it reads its events from Postgres. */
const listens = (client: Client.Client): boolean => client.wake === undefined && Subscriptions.listens(client, "user")

const sendLate = Effect.fnUntraced(function*(
  deps: Needs,
  { authorNo, kind, postId }: Omit<EventBatch.LiveEvent, "people">,
  { claim, clients }: EventRetries.Attempt
): Effect.fn.Return<EventRetries.Outcome, unknown> {
  const shown = kind === EventBatch.kinds.delete ? undefined : postId
  const sendTo = (own: ReadonlyArray<Client.Client>, frame: Frames.Frame, versions?: Versions): void => {
    for (const client of own) {
      if (claim(client, shown, versions) && listens(client)) Client.send(client, frame, "user", deps.bufferMax)
    }
  }
  if (kind === EventBatch.kinds.delete) {
    sendTo(clients, Frames.deleted(postId))
    return "done"
  }
  const [item] = yield* deps.hydration.posts([postId])
  if (item === undefined) return EventRetries.ofMissing(deps.hydration, postId)
  if (deps.isRepostedAgain(item)) return "done"
  const isEdit = kind === EventBatch.kinds.edit
  const name = isEdit ? "status.update" : "update"
  const versions = versionsOf(item)
  const shared = Frames.status(name, item, new Map())
  const sendToPerson = Effect.fnUntraced(function*(own: ReadonlyArray<Client.Client>) {
    const { account } = own[0]!
    const isRecipient = account.no === authorNo || !HomeEvents.isOnlyForAuthor(item, authorNo)
    if (!isRecipient || !(yield* HomeEvents.isStillInHome(deps, account, item, isEdit))) {
      return own.forEach((client) => claim(client))
    }
    const states = yield* deps.viewerStates.of(account, [item])
    sendTo(own, states.size === 0 ? shared : Frames.status(name, item, states), versions)
  })
  // The shard of one person may be unavailable. The others must not wait for it.
  const people = Map.groupBy(clients, ({ account }) => account.no).values()
  const exits = yield* Effect.forEach(people, (own) => Effect.exit(sendToPerson(own)), { concurrency: peopleAtOnce })
  yield* Effect.all(exits, { discard: true })
  return "done"
})

/** Has the event sent later, to the streams that its people have open now. */
export const keep = (deps: Needs, { people, ...event }: EventBatch.LiveEvent): void =>
  deps.retries.keep(
    `${event.kind} ${event.postId} ${event.authorNo}`,
    people.flatMap((no) => deps.people.byNo.get(no) ?? []).flatMap(People.clientsOf).filter(listens),
    (attempt) => sendLate(deps, event, attempt)
  )
