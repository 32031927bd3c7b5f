/**
 * Sends a new, edited or deleted post to streams of any kind. It loads the post, asks the stream's rule, adds each
 * person's viewer state, and checks the version just before each write. Only the first attempts of home streams
 * (`PostEvents.ts`) and resumable streams go another way.
 */
import * as Slices from "@rookery/domain/structures/Slices"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Hydrated, Hydration } from "../../read/Hydration.ts"
import type { ViewerStates } from "../../read/ViewerStates.ts"
import type { Account } from "../auth/Identity.ts"
import { type Versions, versionsOf } from "./channels/VersionGuard.ts"
import * as Client from "./Client.ts"
import * as EventRetries from "./EventRetries.ts"
import * as Frames from "./Frames.ts"
import * as Subscriptions from "./Subscriptions.ts"

export interface Needs {
  readonly hydration: Hydration
  readonly viewerStates: ViewerStates
  readonly retries: EventRetries.EventRetries
  readonly bufferMax: number
}

export type Kind = "update" | "edit" | "delete"

type Clients = ReadonlyArray<Client.Client>

/** What a kind of stream supplies. Each attempt asks anew. `item` is undefined for a deletion. */
export interface Destination {
  /** Returns the keys of the streams that show the post. */
  readonly streams: (item: Hydrated | undefined) => ReadonlyArray<string>
  /**
   * Returns those of the listening clients who may learn of the post. A deletion has no other check, and even the id of
   * a post is only for people who could read it (I19).
   */
  readonly recipients: (clients: Clients, item: Hydrated | undefined) => Effect.Effect<Clients, StoreError>
  /** Whether a recipient gets the post. `unavailable` has this person retried. */
  readonly rule: (viewer: Account, item: Hydrated) => Effect.Effect<boolean | "unavailable", unknown>
  /** By default, the first failure ends the attempt, so that an outage does not delay the events behind it. */
  readonly continuesAfterFailure?: true
}

/** People for whom rules and viewer states are loaded at the same time. */
const peopleAtOnce = 64

/** Returns the attempt for `EventRetries`. A waiting event keeps `to` in memory, so `to` must not refer to clients. */
export const attempt = (deps: Needs, kind: Kind, post: bigint, to: Destination): EventRetries.Send => (given) =>
  send(deps, kind, post, to, given)

const send = Effect.fnUntraced(function*(
  deps: Needs,
  kind: Kind,
  post: bigint,
  to: Destination,
  { claim, clients }: EventRetries.Attempt
): Effect.fn.Return<EventRetries.Outcome, unknown> {
  const [item] = kind === "delete" ? [] : yield* deps.hydration.posts([post])
  if (kind !== "delete" && item === undefined) return EventRetries.ofMissing(deps.hydration, post)
  const streams = new Set(to.streams(item))
  const streamsOf = (client: Client.Client) => Subscriptions.streamsOf(client).filter((key) => streams.has(key))
  const listening = clients.filter((client) => streamsOf(client).length > 0)
  if (listening.length === 0) return "done"
  const recipients = yield* to.recipients(listening, item)
  const write = (client: Client.Client, frame: Frames.Frame, versions?: Versions): void => {
    if (!claim(client, item?.rendered.id, versions)) return
    for (const key of streamsOf(client)) Client.send(client, frame, key, deps.bufferMax)
  }
  if (item === undefined) {
    const deletion = Frames.deleted(post)
    yield* Slices.forEach(recipients, (client) => write(client, deletion))
    return "done"
  }

  const name = kind === "edit" ? "status.update" : "update"
  const versions = versionsOf(item)
  let shared: Frames.Frame | undefined
  const sendToPerson = (own: Clients) =>
    Effect.flatMap(to.rule(own[0]!.account, item), (isShown): Effect.Effect<EventRetries.Outcome, unknown> => {
      if (isShown === false) own.forEach((client) => claim(client))
      if (isShown !== true) return Effect.succeed(isShown || "done")
      return Effect.map(deps.viewerStates.of(own[0]!.account, [item]), (states) => {
        const frame = states.size > 0 ? Frames.status(name, item, states) : shared ??= Frames.status(name, item, states)
        for (const client of own) write(client, frame, versions)
        return "done"
      })
    })
  const people = Map.groupBy(recipients, ({ account }) => account.id).values()
  const outcomes = yield* to.continuesAfterFailure
    ? Effect.flatMap(
      Slices.forEachEffect(people, (own) => Effect.exit(sendToPerson(own)), peopleAtOnce),
      (all) => Effect.all(all)
    )
    : Slices.forEachEffect(people, sendToPerson, peopleAtOnce)
  return outcomes.includes("unavailable") ? "unavailable" : "done"
})
