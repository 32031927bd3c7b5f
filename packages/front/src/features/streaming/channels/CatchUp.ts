/**
 * Sends people the live events that they missed while their shard moved, or while they came from a front that stopped
 * or died (decision 173). When the shard knows them again, the front reads their recent events from Postgres, and sends those
 * that it has not sent yet.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { type ClosedStream, closedStreamEventsMax } from "@rookery/protocol/BusMessages"
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import type { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { Array as Arr, Effect, Schedule, type Scope } from "effect"
import * as People from "../People.ts"
import type { EventsByShard } from "./EventQueues.ts"
import * as SentEvents from "./SentEvents.ts"

type Events = ReadonlyArray<EventBatch.LiveEvent>

export interface CatchUp {
  /** Sends the events of a shard's channel, without those that a catch-up has sent. */
  readonly send: (shard: number, events: Events) => Effect.Effect<void, StoreError>
  /** Like `send`, for several shards in one dispatch. */
  readonly sendAll: (events: EventsByShard) => Effect.Effect<void, StoreError>
  /** Notes that the channel of a shard was interrupted. */
  readonly interrupted: (shard: number) => void
  /** Continues where another front stopped. */
  readonly resume: (person: People.Person, closed: ClosedStream) => void
  /** Stops sending to the people of a shard, and returns how far each has come. */
  readonly stop: (shard: number) => Effect.Effect<ReadonlyArray<ClosedStream>>
}

interface ShardState {
  readonly sent: SentEvents.SentEvents
  /** Until this time, the channel may bring events that were sent already. */
  repeatsUntil: number
  /** Number of running dispatches. Their events are in `sent`, but may not be in the sockets yet. */
  sending: number
  isStopped: boolean
}

const makeState = (): ShardState => ({ sent: SentEvents.make(), repeatsUntil: 0, sending: 0, isStopped: false })

/** An event reaches its shard at most this long after its commit, even after a crash. */
const deliveryMillisMax = 30_000
/** The same without a crash. */
const usualDeliveryMillisMax = 5_000
/** How much the clocks of fronts, runners and Postgres may differ. */
const skewMillis = 1_000
const roundMillis = 250
const stopMillisMax = 1_000
/**
 * People in one query, and events for each of them. One query runs at a time, so that requests keep their connections.
 */
const [peopleMax, eventsMax] = [50, 200]

/** A WebSocket may name its streams some time after it opened. */
const listens = (person: People.Person): boolean =>
  People.clientsOf(person).some(({ streams, wake }) => streams.length > 0 || wake !== undefined)

/**
 * Events count as sent once `dispatch` has them, so it must retry those that fail. `onLoss` gets the people who may
 * have missed more than a catch-up can send.
 */
export const make = (
  people: People.People,
  store: Pick<StreamEventStore["Service"], "recent">,
  dispatch: (events: Events) => Effect.Effect<void, StoreError>,
  onLoss: (person: People.Person) => void
): Effect.Effect<CatchUp, never, Scope.Scope> =>
  Effect.gen(function*() {
    const shards = new Map<number, ShardState>()
    /**
     * People who may have missed events. Each interruption makes a new object, so that a running catch-up does not
     * close the new gap.
     */
    const gaps = new Map<People.Person, { readonly since: number; readonly openedAt: number }>()

    const stateOf = (shard: number) => shards.get(shard) ?? shards.set(shard, makeState()).get(shard)!
    const sentTo = (person: People.Person) => stateOf(person.account.shard).sent
    const expectRepeats = (person: People.Person) =>
      void (stateOf(person.account.shard).repeatsUntil = Date.now() + deliveryMillisMax)

    /**
     * Returns where a catch-up starts: at `time` or an earlier gap, as far as the person was here and we know what they
     * got.
     */
    const startOf = (person: People.Person, time = Infinity): number =>
      Math.max(
        Math.min(time, gaps.get(person)?.since ?? Infinity),
        person.since,
        sentTo(person).completeAfter + skewMillis
      )

    const openGap = (person: People.Person, since: number): void => {
      gaps.set(person, { since: startOf(person, since), openedAt: gaps.get(person)?.openedAt ?? Date.now() })
      expectRepeats(person)
    }

    const dispatchCounted = (events: Events, states: ReadonlyArray<ShardState>) => {
      for (const state of states) state.sending++
      return Effect.ensuring(dispatch(events), Effect.sync(() => states.forEach((state) => state.sending--)))
    }

    /**
     * Leaves out people who have the event, and those who would drop it now but get it from their catch-up. A post may
     * have many edits.
     */
    const withoutRepeats = (sent: SentEvents.SentEvents, event: EventBatch.LiveEvent): EventBatch.LiveEvent => ({
      ...event,
      people: (event.kind === EventBatch.kinds.edit ? event.people : SentEvents.lacking(sent, event)).filter((no) => {
        const person = people.byNo.get(no)
        return person !== undefined && (!gaps.has(person) || listens(person))
      })
    })

    const sendAll = (byShard: EventsByShard) =>
      Effect.suspend(() => {
        const now = Date.now()
        const states: Array<ShardState> = []
        const fresh: Array<EventBatch.LiveEvent> = []
        for (const [shard, events] of byShard) {
          const state = stateOf(shard)
          const { isStopped, repeatsUntil, sent } = state
          if (isStopped) continue
          states.push(state)
          for (const event of events) {
            const own = now > repeatsUntil ? event : withoutRepeats(sent, event)
            SentEvents.add(sent, own, now)
            fresh.push(own)
          }
        }
        return dispatchCounted(fresh, states)
      })

    const catchUp = Effect.fnUntraced(function*(due: ReadonlyArray<readonly [People.Person, unknown]>) {
      const byId = new Map(due.map(([person]) => [person.account.id, person]))
      for (const [person] of due) {
        if (sentTo(person).completeAfter > (gaps.get(person)?.openedAt ?? Infinity)) onLoss(person)
      }
      const found = yield* store.recent(
        due.map(([person]) => ({ account: person.account.id, since: startOf(person) })),
        eventsMax
      )
      const byAccount = Map.groupBy(found, ({ account }) => account)
      const missed = found.flatMap((one) => {
        const { account, id, kind, millis } = one
        const person = byId.get(account)!
        const event = { kind, postId: id, authorNo: 0, people: [person.account.no] }
        if (SentEvents.lacking(sentTo(person), event, kind === EventBatch.kinds.edit ? millis : 0).length === 0) {
          return []
        }
        // The person lacks the oldest event of a list that was cut off.
        const own = byAccount.get(account)!
        if (own.length >= eventsMax && own[0] === one) onLoss(person)
        SentEvents.add(sentTo(person), event, Date.now())
        return [event]
      })
      for (const [person, gap] of due) {
        expectRepeats(person)
        if (gaps.get(person) === gap) gaps.delete(person)
      }
      yield* dispatchCounted(missed, due.map(([person]) => stateOf(person.account.shard)))
    })

    const round = Effect.suspend(() => {
      for (const person of gaps.keys()) if (people.byNo.get(person.account.no) !== person) gaps.delete(person)
      const due = [...gaps].filter(([person]) => person.connected && listens(person))
      return Effect.forEach(Arr.chunksOf(due, peopleMax), catchUp, { discard: true })
    })
    yield* Jobs.start({ name: "stream-catch-up", everyMillis: roundMillis, failure: Logs.names.catchUpFailed }, round)

    const closedStreamOf = (person: People.Person): ClosedStream => {
      const since = startOf(person, Date.now() - usualDeliveryMillisMax)
      const sent = SentEvents.ofPerson(sentTo(person), person.account.no, since - skewMillis)
      const [, , leftOutAt = 0] = sent.at(-closedStreamEventsMax - 1) ?? []
      return { person: person.account.no, since: Math.max(since, leftOutAt), sent: sent.slice(-closedStreamEventsMax) }
    }

    return {
      send: (shard, events) => sendAll(new Map([[shard, events]])),
      sendAll,
      interrupted: (shard) =>
        people.byShard.get(shard)?.forEach((person) => openGap(person, Date.now() - deliveryMillisMax)),
      resume: (person, { sent, since }) => {
        for (const [kind, postId, at] of sent) {
          SentEvents.add(sentTo(person), { kind, postId, people: [person.account.no] }, at)
        }
        person.since = Math.min(person.since, since)
        openGap(person, since)
      },
      stop: (shard) =>
        Effect.sync(() => void (stateOf(shard).isStopped = true)).pipe(
          Effect.repeat({ until: () => stateOf(shard).sending === 0, schedule: Schedule.spaced(5) }),
          Effect.timeoutOption(stopMillisMax),
          Effect.map(() => Array.from(people.byShard.get(shard)?.values() ?? [], closedStreamOf))
        )
    }
  })
