/** Work that visits every open stream of a front. It runs in slices, since 10,000 writes take a fifth of a second. */
import * as Slices from "@rookery/domain/structures/Slices"
import * as Jobs from "@rookery/observe/Jobs"
import { Duration, Effect, type Scope } from "effect"
import * as Client from "../Client.ts"
import type { Frame } from "../Frames.ts"
import * as Subscriptions from "../Subscriptions.ts"

type Open = ReadonlySet<Client.Client>

/** How long clients have to answer a close, in milliseconds. */
const closeMillis = 1_000

/** The pause between two slices of pings, in milliseconds. Pings are not urgent, and their answers need CPU time too. */
const pingPauseMillis = 10

/** Leaves out streams that open meanwhile, so that the loop ends however many do. */
export const forEach = (
  open: Open,
  visit: (client: Client.Client) => void,
  pauseMillis?: number
): Effect.Effect<void> =>
  Effect.suspend(() => Slices.forEach([...open], (client) => open.has(client) && visit(client), pauseMillis))

/** Pings each stream every `pingMillis`, and ends connections that do not close or whose token has expired. */
export const startChecks = (open: Open, pingMillis: number): Effect.Effect<void, never, Scope.Scope> => {
  // A pass counts toward the interval. But even after a slow pass, the last clients need time to answer.
  const pingAll = Effect.map(
    Effect.timed(forEach(open, Client.check, pingPauseMillis)),
    ([took]) => Jobs.after(Math.max(pingMillis / 2, pingMillis - Duration.toMillis(took)))
  )
  const endAll = forEach(open, (client) => {
    Client.endIfClosing(client)
    Client.dropIfEnded(client)
  })
  return Effect.andThen(
    Jobs.start({ name: "stream-pings", everyMillis: pingMillis, isDelayed: true }, pingAll),
    Jobs.start({ name: "stream-closing", everyMillis: closeMillis, isDelayed: true }, endAll)
  )
}

const toUserStream = (frame: Frame, bufferMax: number) => (client: Client.Client): void => {
  if (client.wake === undefined && Subscriptions.listens(client, "user")) Client.send(client, frame, "user", bufferMax)
}

/** Sends an event to all `user` streams. */
export const send = (open: Open, frame: Frame, bufferMax: number): Effect.Effect<void> =>
  forEach(open, toUserStream(frame, bufferMax))

export const askToReconnect = (client: Client.Client): void => Client.drop(client, Client.closeCodes.restart, "restart")

/** Tells all clients to reconnect, and ends connections that do not close in time. */
export const closeAll = (open: Open): Effect.Effect<void> =>
  Effect.flatMap(
    Slices.forEach(open, askToReconnect),
    () => open.size === 0 ? Effect.void : Effect.delay(Slices.forEach(open, Client.terminate), closeMillis)
  )
