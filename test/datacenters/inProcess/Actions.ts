/** Helpers for tests with two datacenters: actions of people, and waiting for a condition. */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect, Schedule } from "effect"
import { newest } from "../../oracle/Perform.ts"
import { violated } from "../../oracle/Scenario.ts"
import type { Datacenter, Deployment } from "./Deployment.ts"
import type { Person } from "./Scenario.ts"

const patienceMillis = 30_000

/** Waits until `holds` is true, for up to 30 s. */
export const until = <E>(what: string, holds: Effect.Effect<boolean, E>): Effect.Effect<void, E | Error> =>
  Effect.flatMap(holds, (is): Effect.Effect<void, Error> => is ? Effect.void : violated(what, { patienceMillis })).pipe(
    Effect.retry(Schedule.upTo(Schedule.spaced("50 millis"), { duration: patienceMillis }))
  )

const clientOf = ({ datacenter }: Person) => datacenter.running()!.client

export const publish = (by: Person, key: string, repostOf: PostId | null = null) =>
  clientOf(by).publish(by.id, key, {
    text: repostOf === null ? key : "",
    spoiler: "",
    sensitive: false,
    visibility: "public",
    language: null,
    replyTo: null,
    repostOf
  })

export const remove = (by: Person, post: PostId) => clientOf(by).remove(by.id, post)

export const follow = (by: Person, followee: Person, following = true) =>
  clientOf(by).setFollow(by.id, followee.id, following)

export const homeOf = (reader: Person) =>
  Effect.map(clientOf(reader).home(reader, newest(40)), (page) => page.map((post) => post.id))

export const waitForPost = (reader: Person, post: PostId) =>
  until(`${reader.id} reads ${post}`, Effect.map(homeOf(reader), (ids) => ids.includes(post)))

export const cutLink = ({ network }: Deployment, one: Datacenter, other: Datacenter): void =>
  network.cut(one.name, other.name)

export const healLink = ({ network }: Deployment, one: Datacenter, other: Datacenter): void =>
  network.heal(one.name, other.name)
