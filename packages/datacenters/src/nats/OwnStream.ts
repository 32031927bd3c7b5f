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
import * as Logs from "@rookery/observe/Logs"
import { linkMessages } from "@rookery/observe/Metrics"
import { Effect, Schedule, type Scope } from "effect"
import { inFlightMax } from "../links/LinkBounds.ts"
import { LinkError, type OutgoingMessage } from "../links/Links.ts"
import * as linkNames from "./LinkNames.ts"

export interface StreamOptions {
  readonly ackMillis: number
  /** Messages older than this are deleted, even if a reader lacks them. Repair then finds their data. */
  readonly keepMillis: number
  /** Maximum size of the stream. Beyond it, the oldest messages are deleted. */
  readonly bytesMax: number
}

export const streamDefaults = { keepMillis: 72 * 3_600_000, bytesMax: 2 * 1_024 ** 3 }

const callMillisMax = 5_000
const checkMillis = 5_000
const duplicateWindowMillis = 300_000

/** Maximum publishes that wait for an acknowledgement at the same time. */
const publishesAtOnce = 64

const fail = (reason: string) => (cause: unknown) => new LinkError({ reason, cause })

const makeStream = async (manager: JetStreamManager, options: StreamOptions): Promise<void> => {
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
  if (found === undefined) await manager.streams.add({ name: linkNames.stream, ...config })
  else if (found.config.max_age !== config.max_age || found.config.max_bytes !== config.max_bytes) {
    await manager.streams.update(linkNames.stream, config)
  }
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
}

/**
 * Creates the stream and its consumers as soon as the server allows it, and checks them regularly. `connection` is in
 * the account of this datacenter.
 */
export const make = (
  connection: NatsConnection,
  readers: ReadonlyArray<string>,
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
        await makeStream(manager, options)
        for (const reader of readers) await makeConsumers(manager, reader, options)
      },
      catch: fail("the stream of this datacenter cannot be created")
    })
    yield* ensure.pipe(
      Effect.catchCause((cause) => Effect.logWarning(Logs.names.linkBroken, cause)),
      Effect.repeat(Schedule.jittered(Schedule.spaced(checkMillis))),
      Effect.forkScoped
    )

    const publish = (message: OutgoingMessage) =>
      Effect.tryPromise({
        try: () => {
          const subject = message.to._tag === "All" ? linkNames.toAll : linkNames.toOne(message.to.datacenter)
          return client.publish(subject, message.data, { msgID: message.id, timeout: callMillisMax })
        },
        catch: fail("the server did not store the message")
      })
    const publishAll = (messages: ReadonlyArray<OutgoingMessage>) =>
      Effect.forEach(messages, publish, { concurrency: publishesAtOnce, discard: true })
    return {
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
