/** All open streams of this front: adding and removing them. */
import type { Effect } from "effect"
import type { ServerResponse } from "node:http"
import type { Duplex } from "node:stream"
import type { WebSocket } from "ws"
import { ApiError } from "../../http/Errors.ts"
import type { FrontLimits } from "../../Settings.ts"
import type { ListStreams } from "../lists/ListStreams.ts"
import type { Bursts } from "./channels/Bursts.ts"
import type { LiveEvents } from "./channels/LiveEvents.ts"
import * as Client from "./Client.ts"
import * as People from "./People.ts"
import * as StreamRequest from "./StreamRequest.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface Streams {
  readonly open: Set<Client.Client>
  /** Number of streams that are still opening. */
  entering: number
  /**
   * Set when the front closes its streams. Until then it accepts new ones, since the load balancer may not know yet
   * that it stops.
   */
  isClosed: boolean
  readonly bursts: Bursts
  readonly people: People.People
  readonly subscriptions: Subscriptions.Subscriptions
  readonly lists: ListStreams
  readonly limits: FrontLimits
  readonly events: LiveEvents
  /** Runs an effect in the background. */
  readonly run: (effect: Effect.Effect<void>) => void
  /** Checks the token of a new stream again, since it may have been revoked while the stream opened. */
  readonly recheck: (client: Client.Client) => void
}

export const isFull = (clients: Streams): boolean => clients.open.size + clients.entering >= clients.limits.socketsMax

/** Whether the person has the maximum number of streams, so that no new one may open. */
export const hasTooMany = ({ limits }: Streams, person: People.Person): boolean =>
  person.entering + People.clientsOf(person).length > limits.streamsPerAccountMax

export const tooMany = new ApiError({ status: 429, error: "This account has too many streams open", retryAfter: 30 })

/**
 * Adds a stream. `StreamRequest.admit` must have accepted it, and the person's shard must know that they are connected.
 */
export const enter = (
  clients: Streams,
  socket: WebSocket | ServerResponse,
  person: People.Person,
  identity: StreamRequest.Admitted["identity"],
  wake?: () => void,
  connection?: Duplex,
  ownKinds?: Client.Client["ownKinds"]
): Client.Client => {
  const client: Client.Client = {
    socket,
    connection,
    account: person.account,
    tokenHash: identity.tokenHash,
    isWebApp: identity.isWebApp === true,
    app: identity.key?.app.id,
    quirks: identity.quirks,
    hasEnded: identity.hasEnded,
    ...StreamRequest.permissionsOf(identity),
    ownKinds,
    streams: [],
    alive: true,
    messages: 0,
    wake
  }
  Client.bindSocket(client)
  clients.open.add(client)
  People.add(person, client)
  clients.recheck(client)
  return client
}

export const leave = (clients: Streams, client: Client.Client): void => {
  if (!clients.open.delete(client)) return
  Subscriptions.leave(clients.subscriptions, client)
  const person = People.remove(clients.people, client)
  if (person !== undefined) clients.run(clients.events.disconnect(person))
}
