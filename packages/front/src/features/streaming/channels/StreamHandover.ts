/**
 * Lets streams of the Mastodon API continue at another front, although they have no cursor. A front that stops tells
 * the others how far each person has come; for one that died, the runners do. The front that the person reconnects to
 * sends the rest (decision 173).
 */
import type { Bus } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import {
  type ClosedStream,
  closedStreamsPerMessage,
  StreamMoves,
  streamMovesSubject
} from "@rookery/protocol/BusMessages"
import { Array as Arr, Clock, Effect, Schema, type Scope, Stream } from "effect"
import type * as People from "../People.ts"
import type { CatchUp } from "./CatchUp.ts"

export interface StreamHandover {
  /** Starts a catch-up if another front has just closed the person's streams. */
  readonly arrived: (person: People.Person) => void
  /** Ends the live events of a shard at this front, and tells the other fronts. */
  readonly handOver: (shard: number) => Effect.Effect<void>
}

/** How long a client has to reconnect. */
const waitMillis = 30_000
const waitingMax = 100_000
/** A number takes 11 bytes at most, and a message may have 64 kB. */
const resumedPerMessage = 5_000
const sweepMillis = 500

export const make = (
  bus: Bus["Service"],
  people: People.People,
  catchUp: CatchUp
): Effect.Effect<StreamHandover, never, Scope.Scope> =>
  Effect.gen(function*() {
    const waiting = new Map<number, { readonly closed: ClosedStream; readonly until: number }>()
    const warn = (error: unknown) => Effect.logWarning(Logs.names.streamsNotHandedOver, error)
    /** People whose streams continue here. The other fronts do not know it yet. */
    const resumed: Array<number> = []
    let isStopping = false

    const publish = (message: typeof StreamMoves.Type) =>
      Effect.flatMap(
        Schema.encodeEffect(StreamMoves)(message),
        (text) => bus.publish(streamMovesSubject, Buffer.from(text))
      )

    const resume = (person: People.Person, closed: ClosedStream): void => {
      waiting.delete(closed.person)
      resumed.push(closed.person)
      catchUp.resume(person, closed)
    }

    const receive = Effect.fnUntraced(function*(data: Uint8Array) {
      if (isStopping) return
      const message = yield* Schema.decodeEffect(StreamMoves)(new TextDecoder().decode(data))
      const until = (yield* Clock.currentTimeMillis) + waitMillis
      for (const no of message.resumed) waiting.delete(no)
      for (const closed of message.closed) {
        // The client may be faster than the message.
        const person = people.byNo.get(closed.person)
        if (person !== undefined && person.since > closed.since) resume(person, closed)
        else if (waiting.size < waitingMax) waiting.set(closed.person, { closed, until })
      }
    }, Effect.catch(warn))

    const sweep = Effect.flatMap(Clock.currentTimeMillis, (now) => {
      for (const [no, { until }] of waiting) if (until < now) waiting.delete(no)
      return resumed.length === 0 || isStopping
        ? Effect.void
        : publish({ closed: [], resumed: resumed.splice(0, resumedPerMessage) })
    })

    const listen = Effect.scoped(Effect.gen(function*() {
      const bufferMax = Math.ceil(waitingMax / closedStreamsPerMessage)
      const deliveries = yield* bus.subscribe(streamMovesSubject, { bufferMax })
      yield* Jobs.listening(
        Stream.runForEach(deliveries, (one) => one._tag === "Message" ? receive(one.data) : Effect.void)
      )
    }))
    const job = { everyMillis: sweepMillis, failure: Logs.names.streamsNotHandedOver }
    yield* Jobs.start({ ...job, name: "stream-handovers" }, listen)
    yield* Jobs.start({ ...job, name: "stream-handover-sweep" }, sweep)

    return {
      arrived: (person) => {
        const found = waiting.get(person.account.no)
        if (found !== undefined) resume(person, found.closed)
      },
      handOver: Effect.fnUntraced(function*(shard: number) {
        isStopping = true
        for (const closed of Arr.chunksOf(yield* catchUp.stop(shard), closedStreamsPerMessage)) {
          yield* publish({ closed, resumed: [] })
        }
      }, Effect.catch(warn))
    }
  })
