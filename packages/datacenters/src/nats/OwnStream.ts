/**
 * Writes to the JetStream stream of this datacenter. It creates the stream and the readers' consumers, and creates them
 * again if they were deleted.
 */
import {
  AckPolicy,
  DeliverPolicy,
  DiscardPolicy,
  jetstream,
  JetStreamApiError,
  type JetStreamManager,
  jetstreamManager,
  RetentionPolicy,
  StorageType
} from "@nats-io/jetstream"
import { nanos, type NatsConnection, TimeoutError } from "@nats-io/transport-node"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { linkMessages } from "@rookery/observe/Metrics"
import { Effect, type Scope } from "effect"
import { LinkError, type OutgoingMessage } from "../links/DatacenterLinks.ts"
import { inFlightMax } from "../links/LinkBounds.ts"
import * as linkNames from "./LinkNames.ts"
import type { SplitHeader } from "./SplitHeader.ts"

export interface StreamOptions {
  readonly ackMillis: number
  /** Messages older than this are deleted, even if a reader lacks them. Repair then finds their data. */
  readonly keepMillis: number
  /** Maximum size of the stream. Beyond it, the oldest messages are deleted. */
  readonly bytesMax: number
  /** Servers of a NATS cluster that store the stream. If undefined, a new stream has one, and others keep theirs. */
  readonly replicas?: number | undefined
}

export const streamDefaults = { keepMillis: 72 * 3_600_000, bytesMax: 2 * 1_024 ** 3 }

const callMillisMax = 5_000
const checkMillis = 5_000
const duplicateWindowMillis = 300_000

/** Maximum publishes that wait for an acknowledgement at the same time. */
const publishesAtOnce = 64

const fail = (reason: string) => (cause: unknown) => new LinkError({ reason, cause })

/** Returns the number of replicas that the stream has. */
const makeStream = async (manager: JetStreamManager, options: StreamOptions): Promise<number> => {
  const config = {
    subjects: [...linkNames.streamSubjects],
    storage: StorageType.File,
    retention: RetentionPolicy.Limits,
    discard: DiscardPolicy.Old,
    max_age: nanos(options.keepMillis),
    max_bytes: options.bytesMax,
    duplicate_window: nanos(Math.min(duplicateWindowMillis, options.keepMillis))
  }
  const found = await manager.streams.info(linkNames.stream).catch((cause: unknown) => {
    if (cause instanceof JetStreamApiError && cause.status === 404) return undefined
    throw cause
  })
  if (found === undefined) {
    const replicas = options.replicas ?? 1
    await manager.streams.add({ name: linkNames.stream, ...config, num_replicas: replicas })
    return replicas
  }
  if (found.config.max_age !== config.max_age || found.config.max_bytes !== config.max_bytes) {
    await manager.streams.update(linkNames.stream, config)
  }
  return found.config.num_replicas
}

/**
 * Creates the consumers of one reader. Readers have no permission to create them, so none can take messages for another
 * reader.
 */
const makeConsumers = async (manager: JetStreamManager, reader: string, options: StreamOptions): Promise<void> => {
  for (const { filter, name } of linkNames.consumers(reader)) {
    await manager.consumers.add(linkNames.stream, {
      durable_name: name,
      filter_subject: filter,
      ack_policy: AckPolicy.Explicit,
      deliver_policy: DeliverPolicy.All,
      ack_wait: nanos(options.ackMillis),
      max_ack_pending: inFlightMax
    })
  }
}

export interface OwnStream {
  readonly send: (messages: ReadonlyArray<OutgoingMessage>) => Effect.Effect<void, LinkError>
  readonly waitingFor: (reader: string) => Effect.Effect<number, LinkError>
  readonly purge: Effect.Effect<void, LinkError>
}

/**
 * Creates the stream and its consumers as soon as the server allows it, and checks them regularly. `connection` is in
 * the account of this datacenter.
 */
export const make = (
  connection: NatsConnection,
  readers: ReadonlyArray<string>,
  splits: SplitHeader,
  options: StreamOptions
): Effect.Effect<OwnStream, LinkError, Scope.Scope> =>
  Effect.gen(function*() {
    const manager = yield* Effect.tryPromise({
      try: () => jetstreamManager(connection, { checkAPI: false, timeout: callMillisMax }),
      catch: fail("JetStream cannot be used")
    })
    const client = jetstream(connection, { timeout: callMillisMax })
    const ensure = Effect.tryPromise({
      try: async () => {
        const replicas = await makeStream(manager, options)
        for (const reader of readers) await makeConsumers(manager, reader, options)
        return replicas
      },
      catch: fail("the stream of this datacenter cannot be created")
    })
    // A step of its own, so that messages still flow if the cluster has too few servers. Consumers follow the stream.
    const replicate = (present: number) => {
      const { replicas = present } = options
      return replicas === present ? Effect.void : Effect.tryPromise({
        try: () => manager.streams.update(linkNames.stream, { num_replicas: replicas }),
        catch: fail(`the stream of this datacenter cannot get ${replicas} replicas`)
      })
    }
    yield* Jobs.start(
      { name: "link-stream", everyMillis: checkMillis, hasJitter: true, failure: Logs.names.linkBroken },
      Effect.flatMap(ensure, replicate)
    )

    const publish = (message: OutgoingMessage) =>
      Effect.tryPromise({
        try: () => {
          const subject = message.to._tag === "All" ? linkNames.toAll : linkNames.toOne(message.to.datacenter)
          return client.publish(subject, message.data, {
            ...splits.options(),
            msgID: message.id,
            timeout: callMillisMax
          })
        },
        catch: fail("the server did not store the message")
      })
    const publishAll = (messages: ReadonlyArray<OutgoingMessage>) =>
      Effect.forEach(messages, publish, { concurrency: publishesAtOnce, discard: true })
    return {
      purge: Effect.tryPromise({
        try: async () => void await manager.streams.purge(linkNames.stream),
        catch: fail("the stream of this datacenter cannot be emptied")
      }),
      waitingFor: (reader) =>
        Effect.tryPromise({
          try: async () => {
            const all = linkNames.consumers(reader).map(({ name }) => manager.consumers.info(linkNames.stream, name))
            return (await Promise.all(all)).reduce((sum, info) => sum + info.num_pending + info.num_ack_pending, 0)
          },
          catch: fail("the consumers of a reader cannot be read")
        }),
      // After an error, create a deleted stream again and retry once. After a timeout, fail without a retry.
      send: (messages) =>
        publishAll(messages).pipe(
          Effect.catch((error) =>
            error.cause instanceof TimeoutError ? Effect.fail(error) : Effect.andThen(ensure, publishAll(messages))
          ),
          Effect.tap(() => Effect.sync(() => void (linkMessages.at("out").value += messages.length)))
        )
    }
  })
