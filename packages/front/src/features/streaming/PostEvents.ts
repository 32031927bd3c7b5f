/**
 * Sends new, edited and deleted posts to home streams. Most people get the same frame and need no query, so a plain
 * loop serves them. The others follow, each with their events in order.
 */
import * as EventBatch from "@rookery/protocol/internal/EventBatch"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Array as Arr, Effect } from "effect"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import type { ViewerStateByPost } from "../../read/ViewerState.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import * as ReplyStates from "../replies/ReplyStates.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import * as Client from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface PostEventDeps extends HomeEvents.HomeEventDeps {
  readonly people: People.People
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
  /** Whether the author has reposted the same post shortly before (HomeEvents.ts). */
  readonly isRepostedAgain: (item: Hydrated) => boolean
  readonly bufferMax: number
}

/** One event, prepared for all its recipients. */
interface Prepared {
  /** Undefined for a deletion, which everybody gets. */
  readonly item: Hydrated | undefined
  readonly isEdit: boolean
  /** Decides without a query, if the post allows that. */
  readonly decide: HomeEvents.Decide | undefined
  /** The frame for people without a viewer state. */
  readonly frame: Frames.Frame
}

interface Delivery {
  readonly person: People.Person
  readonly event: Prepared
}

const noViewerStates: ViewerStateByPost = new Map()

/** Deliveries in one turn of the event loop. They take about 3 ms. */
const deliveriesPerTurn = 256
/** People for whom rules and viewer states are loaded at the same time. */
const peopleAtOnce = 256

const sendTo = ({ bufferMax }: PostEventDeps, person: People.Person, frame: Frames.Frame): void => {
  for (const client of People.clientsOf(person)) {
    if (client.wake !== undefined) client.wake()
    else if (Subscriptions.listens(client, "user")) Client.send(client, frame, "user", bufferMax)
  }
}

const statusFrame = (item: Hydrated, isEdit: boolean, viewerStates: ViewerStateByPost): Frames.Frame =>
  Frames.status(isEdit ? "status.update" : "update", item, viewerStates)

/** Returns undefined if nobody gets the event. */
const prepare = (
  deps: PostEventDeps,
  { kind, postId }: EventBatch.LiveEvent,
  item: Hydrated | undefined
): Prepared | undefined => {
  const isEdit = kind === EventBatch.kinds.edit
  if (kind === EventBatch.kinds.delete) {
    return { item: undefined, isEdit, decide: undefined, frame: Frames.deleted(postId) }
  }
  if (item === undefined || deps.isRepostedAgain(item)) return undefined
  const decide = ReplyStates.hasRules(deps.reader.threads, item) ? undefined : HomeEvents.decideAtOnce(item)
  return { item, isEdit, decide, frame: statusFrame(item, isEdit, noViewerStates) }
}

const deliveriesOf = (
  deps: PostEventDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>,
  items: ReadonlyMap<bigint, Hydrated | undefined>
): Array<Delivery> => {
  // Each shard has its own event for the same post.
  const prepared = new Map<string, Prepared | undefined>()
  const deliveries: Array<Delivery> = []
  for (const one of events) {
    const key = `${one.kind} ${one.postId}`
    if (!prepared.has(key)) prepared.set(key, prepare(deps, one, items.get(one.postId)))
    const event = prepared.get(key)
    if (event === undefined) continue
    // A post in a group comes by its group. An event under its author's number is the author's own, or that of a hashtag.
    const onlyFor = event.item?.group !== undefined && one.authorNo === event.item.author.row.no
      ? one.authorNo
      : undefined
    for (const no of one.people) {
      if (onlyFor !== undefined && no !== onlyFor) continue
      const person = deps.people.byNo.get(no)
      if (person !== undefined) deliveries.push({ person, event })
    }
  }
  return deliveries
}

/** Sends what needs no query. Adds the rest to `later`, and also what must not overtake it. */
const sendAtOnce = (
  deps: PostEventDeps,
  deliveries: ReadonlyArray<Delivery>,
  later: Map<People.Person, Array<Prepared>>
): Effect.Effect<void, StoreError> => {
  const viewers = deliveries.filter(({ event }) => event.item !== undefined).map(({ person }) => person.account)
  return Effect.map(viewers.length === 0 ? Effect.succeed([]) : deps.blocksAndMutes.ofAll(viewers), (relations) => {
    let next = 0
    for (const { event, person } of deliveries) {
      const bits = event.item === undefined ? undefined : relations[next++]
      const isWanted = event.item === undefined || (bits && event.decide?.(person.account, bits))
      const before = later.get(person)
      if (before !== undefined) before.push(event)
      else if (isWanted === undefined) later.set(person, [event])
      else if (isWanted) sendTo(deps, person, event.frame)
    }
  })
}

const sendAfterLoading = (
  deps: PostEventDeps,
  person: People.Person,
  { frame, isEdit, item }: Prepared
): Effect.Effect<void, StoreError> =>
  item === undefined ? Effect.sync(() => sendTo(deps, person, frame)) : Effect.flatMap(
    HomeEvents.isInHome(deps, person.account, item, isEdit),
    (isWanted) =>
      !isWanted ? Effect.void : Effect.map(
        deps.viewerStates.of(person.account, [item]),
        (states) => sendTo(deps, person, states.size === 0 ? frame : statusFrame(item, isEdit, states))
      )
  )

/** The shard only checks who follows the author at this moment; all other rules apply here. */
export const send: (
  deps: PostEventDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
) => Effect.Effect<void, StoreError> = Effect.fnUntraced(function*(deps, events) {
  const wanted = new Set<bigint>()
  for (const { kind, postId } of events) {
    if (kind !== EventBatch.kinds.update) deps.hydration.dropPost(postId)
    if (kind !== EventBatch.kinds.delete) wanted.add(postId)
  }
  const ids = [...wanted]
  const items = yield* deps.hydration.posts(ids)
  const deliveries = deliveriesOf(deps, events, new Map(ids.map((id, i) => [id, items[i]])))
  const later = new Map<People.Person, Array<Prepared>>()
  for (const [n, part] of Arr.chunksOf(deliveries, deliveriesPerTurn).entries()) {
    if (n > 0) yield* Effect.yieldNow
    yield* sendAtOnce(deps, part, later)
  }
  yield* Effect.forEach(
    later,
    ([person, own]) => Effect.forEach(own, (event) => sendAfterLoading(deps, person, event), { discard: true }),
    { concurrency: peopleAtOnce, discard: true }
  )
})
