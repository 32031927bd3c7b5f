/** Checks the NATS servers of the bus. */
import * as Connection from "@rookery/bus/nats/Connection"
import * as Envelope from "@rookery/bus/nats/Envelope"
import { dataBytesMax } from "@rookery/bus/Subject"
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as UrlParts from "@rookery/domain/servers/UrlParts"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, identity, Option, Schedule } from "effect"
import { randomUUID } from "node:crypto"
import { addressOf, adviceIfSlow, whatToDo } from "../dependencies/AwaitDependency.ts"
import { PREFIX } from "../dependencies/Prefix.ts"
import { type Check, clientName, failure, type Finding, type Group, ok, warning } from "./Check.ts"
import * as Encryption from "./Encryption.ts"

export const connect = (options: Omit<Connection.ConnectionOptions, "name">) =>
  Connection.make({ ...options, name: clientName }, identity)
export type Nats = Effect.Success<ReturnType<typeof connect>>

/** The oldest that Rookery is tested with. */
const oldest = { major: 2, minor: 9 }
const deliveryMillisMax = 2_000
const roundTripMillisMax = deliveryMillisMax / 4

const advise = (reason: string): string => whatToDo(reason, "NATS", "NATS_URL")

const version = ({ info }: Nats): Finding => {
  const [major = 0, minor = 0] = info!.version.split(".").map(Number)
  return (major - oldest.major || minor - oldest.minor) >= 0
    ? ok(info!.version)
    : warning(`${info!.version} is not tested`, `upgrade to ${oldest.major}.${oldest.minor} or newer`)
}

/** Returns a failure if the server refuses messages of this size. */
export const tooSmall = ({ info }: Nats, bytes: number): Finding | undefined =>
  info!.max_payload >= bytes ? undefined : failure(
    `max_payload is ${info!.max_payload} bytes, and Rookery sends up to ${bytes}`,
    "set max_payload to 1MB, its default"
  )

/** Whether a message gets from one connection to the other. A subscription takes a moment to reach other servers. */
const delivers = (from: Nats, to: Nats): Effect.Effect<boolean> =>
  Effect.suspend(() => {
    const subject = `${PREFIX}.doctor.${randomUUID()}`
    const arrival = Effect.callback<boolean>((resume) =>
      void to.subscribe(subject, { max: 1, callback: (error) => resume(Effect.succeed(error === null)) })
    )
    const sending = Effect.repeat(Effect.sync(() => from.publish(subject)), Schedule.spaced("200 millis"))
    return Effect.raceFirst(arrival, Effect.as(sending, false)).pipe(
      Effect.timeoutOption(deliveryMillisMax),
      Effect.map(Option.getOrElse(() => false))
    )
  })

/** Returns a failure if the server is so slow that a message could miss its time limit. A delivery needs two round trips. */
const tooSlow = (nats: Nats): Effect.Effect<Finding | undefined> =>
  Effect.promise(() => nats.flush()).pipe(
    Effect.as(undefined),
    Effect.timeoutOrElse({
      duration: roundTripMillisMax,
      orElse: () =>
        Effect.succeed(failure(`no answer within ${roundTripMillisMax} ms`, adviceIfSlow("NATS", "NATS_URL")))
    })
  )

const messages = (nats: Nats): Effect.Effect<Finding> => {
  const largest = Envelope.encode({ kind: "message", sender: 0n, number: 1, data: new Uint8Array(dataBytesMax) })
  const forbidden = failure("a message did not arrive", `allow the user to publish and to subscribe to ${PREFIX}.>`)
  return Effect.flatMap(delivers(nats, nats), (isDelivered) =>
    isDelivered
      ? Effect.succeed(tooSmall(nats, largest.length) ?? ok("a message was published and received"))
      : Effect.map(tooSlow(nats), (slow) => slow ?? forbidden))
}

const urlOfOne = ({ login, requiresTls }: NatsUrl.NatsUrl, address: UrlParts.Address): string => {
  const parts = login === undefined ? [] : "token" in login ? [login.token] : [login.user, login.password]
  const prefix = parts.length === 0 ? "" : `${parts.map(encodeURIComponent).join(":")}@`
  return `${requiresTls ? "tls" : "nats"}://${prefix}${UrlParts.format(address)}`
}

/** Clients choose any server of the list. If they form no cluster, members do not hear each other. */
const servers = Effect.fnUntraced(function*(url: NatsUrl.NatsUrl) {
  const open = (address: UrlParts.Address) =>
    Effect.mapBoth(connect({ url: urlOfOne(url, address) }), {
      onSuccess: (nats) => ({ nats, name: UrlParts.format(address) }),
      onFailure: (error) => `${UrlParts.format(address)}: ${reasonOf(error)}`
    })
  const results = yield* Effect.forEach(url.addresses, (one) => Effect.result(open(one)), { concurrency: "unbounded" })
  const away = results.flatMap((result) => result._tag === "Failure" ? [result.failure] : [])
  const [first, ...others] = results.flatMap((result) => result._tag === "Success" ? [result.success] : [])
  for (const { name, nats } of others) {
    if (yield* delivers(first!.nats, nats)) continue
    return (yield* tooSlow(first!.nats)) ?? (yield* tooSlow(nats)) ??
      failure(`messages do not get from ${first!.name} to ${name}`, "join the servers of NATS_URL in one cluster")
  }
  return away.length === 0
    ? ok(`all ${results.length} answer and form one cluster`)
    : warning(away.join("; "), "start every server of NATS_URL, or remove those that are gone")
})

export const make = (url: string): Group => {
  const parsed = NatsUrl.parse(url)!
  const connection = "NATS connection"
  const later = (name: string, run: (nats: Nats) => Effect.Effect<Finding>): Check => ({
    name,
    needs: [connection],
    advise,
    run: Effect.flatMap(connect({ url }), run)
  })
  // With nats:, somebody in between can hide the server's offer of TLS.
  const tls = Encryption.judge(parsed.addresses.map(({ host }) => host), parsed.requiresTls, "use tls:// in NATS_URL")
  return [
    { name: connection, advise, run: Effect.as(connect({ url }), ok(addressOf(url))) },
    { name: "NATS TLS", needs: [connection], advise, run: Effect.succeed(tls) },
    later("NATS version", (nats) => Effect.succeed(version(nats))),
    later("NATS messages", messages),
    ...(parsed.addresses.length > 1
      ? [{ name: "NATS servers", needs: ["NATS messages"], advise, run: servers(parsed) }]
      : [])
  ]
}
