/**
 * Sends new, edited and deleted posts to home streams. Most people get the same frame and need no query, so a plain
 * loop serves them. The others follow, each with their events in order. Retries go through `PostSender.ts`.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arr, Effect } from "effect"
import type { Hydrated } from "../../read/Hydration.ts"
import type { ViewerStateByPost } from "../../read/ViewerState.ts"
import * as ReplyStates from "../replies/ReplyStates.ts"
import * as HomeEvents from "../timelines/HomeEvents.ts"
import { type Admit, versionsOf } from "./channels/VersionGuard.ts"
import * as Client from "./Client.ts"
import * as Frames from "./Frames.ts"
import * as People from "./People.ts"
import * as PostSender from "./PostSender.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface PostEventDeps extends HomeEvents.HomeEventDeps, PostSender.Needs {
  readonly people: People.People
  /** Whether the author has reposted the same post shortly before (HomeEvents.ts). */
  readonly isRepostedAgain: (item: Hydrated) => boolean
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
  /** Call just before a write (`VersionGuard.ts`). */
  readonly admit: () => boolean
}

interface Delivery {
  readonly person: People.Person
  readonly event: Prepared
  readonly source: EventBatch.LiveEvent
  /** Whether the event was sent, or the rules have refused it. */
  isDone: boolean
}

const noViewerStates: ViewerStateByPost = new Map()

/** Deliveries in one turn of the event loop. They take about 3 ms. */
const deliveriesPerTurn = 256
/** People for whom rules and viewer states are loaded at the same time. */
const peopleAtOnce = 256

/** Ends a delivery, with a frame if the person gets the event. An outdated frame leaves the delivery for a retry. */
const finish = ({ bufferMax }: PostEventDeps, delivery: Delivery, frame?: Frames.Frame): void => {
  delivery.isDone = frame === undefined || delivery.event.admit()
  if (frame === undefined) return
  for (const client of People.clientsOf(delivery.person)) {
    if (client.wake !== undefined) client.wake()
    else if (delivery.isDone && Subscriptions.listens(client, "user")) Client.send(client, frame, "user", bufferMax)
  }
}

const statusFrame = (item: Hydrated, isEdit: boolean, viewerStates: ViewerStateByPost): Frames.Frame =>
  Frames.status(isEdit ? "status.update" : "update", item, viewerStates)

/** Returns undefined if nobody gets the event. */
const prepare = (
  deps: PostEventDeps,
  { kind, postId }: EventBatch.LiveEvent,
  item: Hydrated | undefined,
  admit: Admit
): Prepared | undefined => {
  const isEdit = kind === EventBatch.kinds.edit
  if (kind === EventBatch.kinds.delete) {
    return { item: undefined, isEdit, decide: undefined, frame: Frames.deleted(postId), admit: () => true }
  }
  if (item === undefined || deps.isRepostedAgain(item)) return undefined
  const decide = ReplyStates.hasRules(deps.reader.threads, item) ? undefined : HomeEvents.decideAtOnce(item)
  const versions = versionsOf(item)
  return { item, isEdit, decide, frame: statusFrame(item, isEdit, noViewerStates), admit: () => admit(versions) }
}

const deliveriesOf = (
  deps: PostEventDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>,
  items: ReadonlyMap<bigint, Hydrated | undefined>,
  admit: Admit
): Array<Delivery> => {
  // Each shard has its own event for the same post.
  const prepared = new Map<string, Prepared | undefined>()
  const deliveries: Array<Delivery> = []
  for (const one of events) {
    const key = `${one.kind} ${one.postId}`
    if (!prepared.has(key)) prepared.set(key, prepare(deps, one, items.get(one.postId), admit))
    const event = prepared.get(key)
    if (event === undefined) continue
    const onlyFor = event.item && HomeEvents.isOnlyForAuthor(event.item, one.authorNo) ? one.authorNo : undefined
    for (const no of one.people) {
      if (onlyFor !== undefined && no !== onlyFor) continue
      const person = deps.people.byNo.get(no)
      if (person !== undefined) deliveries.push({ person, event, source: one, isDone: false })
    }
  }
  return deliveries
}

/** Sends what needs no query. Adds the rest to `later`, and also what must not overtake it. */
const sendAtOnce = (
  deps: PostEventDeps,
  deliveries: ReadonlyArray<Delivery>,
  later: Map<People.Person, Array<Delivery>>
): Effect.Effect<void, StoreError> => {
  const viewers = deliveries.filter(({ event }) => event.item !== undefined).map(({ person }) => person.account)
  return Effect.map(viewers.length === 0 ? Effect.succeed([]) : deps.blocksAndMutes.ofAll(viewers), (relations) => {
    let next = 0
    for (const delivery of deliveries) {
      const { event, person } = delivery
      const bits = event.item === undefined ? undefined : relations[next++]
      const isWanted = event.item === undefined || (bits && event.decide?.(person.account, bits))
      const before = later.get(person)
      if (before !== undefined) before.push(delivery)
      else if (isWanted === undefined) later.set(person, [delivery])
      else finish(deps, delivery, isWanted ? event.frame : undefined)
    }
  })
}

const sendAfterLoading = (
  deps: PostEventDeps,
  delivery: Delivery
): Effect.Effect<void, StoreError> => {
  const { event: { frame, isEdit, item }, person } = delivery
  return item === undefined ? Effect.sync(() => finish(deps, delivery, frame)) : Effect.flatMap(
    HomeEvents.isInHome(deps, person.account, item, isEdit),
    (isWanted) =>
      !isWanted ? Effect.sync(() => finish(deps, delivery)) : Effect.map(
        deps.viewerStates.of(person.account, [item]),
        (states) => finish(deps, delivery, states.size === 0 ? frame : statusFrame(item, isEdit, states))
      )
  )
}

const sendAll = Effect.fnUntraced(function*(deps: PostEventDeps, deliveries: ReadonlyArray<Delivery>) {
  const later = new Map<People.Person, Array<Delivery>>()
  for (const [n, part] of Arr.chunksOf(deliveries, deliveriesPerTurn).entries()) {
    if (n > 0) yield* Effect.yieldNow
    yield* sendAtOnce(deps, part, later)
  }
  yield* Slices.forEachEffect(
    later.values(),
    (own) => Effect.forEach(own, (delivery) => sendAfterLoading(deps, delivery), { discard: true }),
    peopleAtOnce
  )
})

/** A resumable stream needs no retry: it reads its events from Postgres. */
const listens = (client: Client.Client): boolean => client.wake === undefined && Subscriptions.listens(client, "user")

/** Home streams in a retry. The shard has chosen the recipients, also those of a deletion. */
const homes = (deps: PostEventDeps, authorNo: number, isEdit: boolean): PostSender.Destination => ({
  streams: () => ["user"],
  recipients: (clients, item) => Effect.succeed(item !== undefined && deps.isRepostedAgain(item) ? [] : clients),
  rule: (viewer, item) =>
    viewer.no !== authorNo && HomeEvents.isOnlyForAuthor(item, authorNo)
      ? Effect.succeed(false)
      : HomeEvents.isStillInHome(deps, viewer, item, isEdit),
  // The shard or the viewer state of one person may be unavailable. The others must not wait for it.
  continuesAfterFailure: true
})

/** Has the event sent later, to the streams that its people have open now. */
const keep = (deps: PostEventDeps, { authorNo, kind, people, postId }: EventBatch.LiveEvent): void => {
  const name = kind === EventBatch.kinds.delete ? "delete" : kind === EventBatch.kinds.edit ? "edit" : "update"
  deps.retries.keep(
    `${kind} ${postId} ${authorNo}`,
    people.flatMap((no) => deps.people.byNo.get(no) ?? []).flatMap(People.clientsOf).filter(listens),
    PostSender.attempt(deps, name, postId, homes(deps, authorNo, name === "edit"))
  )
}

const keepUnsent = (deps: PostEventDeps, deliveries: ReadonlyArray<Delivery>): void => {
  for (const [event, own] of Map.groupBy(deliveries.filter(({ isDone }) => !isDone), ({ source }) => source)) {
    keep(deps, { ...event, people: own.map(({ person }) => person.account.no) })
  }
}

/**
 * The shard only checks who follows the author at this moment; all other rules apply here. Events that cannot be sent
 * now are kept for a retry, also if the effect fails.
 */
export const send: (
  deps: PostEventDeps,
  events: ReadonlyArray<EventBatch.LiveEvent>
) => Effect.Effect<void, StoreError> = Effect.fnUntraced(function*(deps, events) {
  const wanted = new Set<bigint>()
  for (const { kind, postId } of events) {
    if (kind !== EventBatch.kinds.delete) wanted.add(postId)
    if (kind === EventBatch.kinds.update) continue
    deps.hydration.dropPost(postId)
    deps.retries.postChanged(postId, kind === EventBatch.kinds.delete)
  }
  const ids = [...wanted]
  const keepOne = (event: EventBatch.LiveEvent): void => keep(deps, event)
  const admit = deps.retries.beginLoad()
  const loaded = yield* Effect.onError(deps.hydration.posts(ids), () => Effect.sync(() => events.forEach(keepOne)))
  const items = new Map(ids.map((id, i) => [id, loaded[i]]))
  // After a large or slow load, hydration may have forgotten why a post is missing. The retry finds out.
  if (deps.hydration.hasRemotePosts) {
    events.filter(({ kind, postId }) => kind !== EventBatch.kinds.delete && items.get(postId) === undefined).forEach(
      keepOne
    )
  }
  const deliveries = deliveriesOf(deps, events, items, admit)
  yield* Effect.ensuring(sendAll(deps, deliveries), Effect.sync(() => keepUnsent(deps, deliveries)))
})
