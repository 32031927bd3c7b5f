/** What stands in for the parts that a program of a release does not know. The front does not use it. */
import * as Logs from "@rookery/observe/internal/Logs"
import { Effect } from "effect"
import * as NotificationSubjects from "../../src/features/notifications/NotificationSubjects.ts"
import type { EventRetries } from "../../src/features/streaming/EventRetries.ts"
import * as RemotePosts from "../../src/read/RemotePosts.ts"

/** `Needs`, in which the parts with these names are optional. */
export type Without<Needs, Name extends keyof Needs> =
  & Omit<Needs, Name>
  & { readonly [Key in Name]?: Needs[Key] | undefined }

export const completed = <Needs, Name extends keyof Needs>(
  given: Without<Needs, Name>,
  defaults: Pick<Needs, Name>
): Needs => {
  const missing = Object.entries(defaults).filter(([name]) => given[name as Name] === undefined)
  return (missing.length === 0 ? given : { ...given, ...Object.fromEntries(missing) }) as Needs
}

/** Returns the function in a form that does not need the parts that have defaults. */
export const supply =
  <Needs, Rest extends Array<unknown>, Result, Name extends keyof Needs>(
    live: (needs: Needs, ...rest: Rest) => Result,
    defaults: Pick<NoInfer<Needs>, Name>
  ) =>
  (given: Without<Needs, Name>, ...rest: Rest): Result => live(completed<Needs, Name>(given, defaults), ...rest)

/** No cache of what viewers did with posts, so nothing to drop. */
export const interactions = { drop: (): void => {}, clear: (): void => {}, barrier: Effect.succeed(true) }

/** Notifications about reports and sanctions are left out. */
export const notificationSubjects = NotificationSubjects.make()

/** A live event gets one attempt, and its streams stay open. */
export const retries: EventRetries = {
  send: (clients, send) =>
    clients.length === 0 ? Effect.void : Effect.catchCause(
      Effect.asVoid(send({ clients: [...new Set(clients)], claim: () => true })),
      (cause) => Effect.logWarning(Logs.names.streamDropped, cause)
    ),
  keep: () => {},
  postChanged: () => {},
  close: () => {}
}

/** `rookery doctor` is not recognized. */
export const isDoctorKey = (): Effect.Effect<boolean> => Effect.succeed(false)

/** The port as it was before 0.4. */
export type ReleasedRemotePosts = Without<RemotePosts.RemotePosts, "discovery" | "owners">

/** Such a port has the rows of all posts here, and asks no other datacenter for them. */
export const remotePostsOf = (given: ReleasedRemotePosts = RemotePosts.none): RemotePosts.RemotePosts =>
  completed<RemotePosts.RemotePosts, "discovery" | "owners">(given, {
    owners: RemotePosts.none.owners,
    discovery: { ...RemotePosts.none.discovery, isAtSite: (id) => !given.isRemote(id) }
  })

interface HasRemotePosts {
  readonly remotePosts: RemotePosts.RemotePosts
}

export type WithReleasedRemotePosts<Needs> =
  & Omit<Needs, "remotePosts">
  & { readonly remotePosts?: ReleasedRemotePosts | undefined }

export const withRemotePosts = <Needs extends HasRemotePosts>(given: WithReleasedRemotePosts<Needs>): Needs => {
  const remotePosts = remotePostsOf(given.remotePosts)
  return (remotePosts === given.remotePosts ? given : { ...given, remotePosts }) as Needs
}

/** Returns the function in a form that takes the port `remotePosts` of any release, or none. */
export const supplyRemotePosts =
  <Needs extends HasRemotePosts, Rest extends Array<unknown>, Result>(live: (needs: Needs, ...rest: Rest) => Result) =>
  (given: WithReleasedRemotePosts<Needs>, ...rest: Rest): Result => live(withRemotePosts<Needs>(given), ...rest)
