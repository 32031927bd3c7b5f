/** The steps of a daily user's visit. Eight visits make 60 reads, four likes and two posts. */
import type * as Seeded from "@rookery/testkit/Seeded"
import * as Words from "../archive/Words.ts"
import { homePath } from "../load/Scripts.ts"

interface Status {
  readonly id: string
  readonly account: { readonly id: string }
  readonly reblog: Status | null
}

export interface Visit {
  /** Returns the parsed response. */
  readonly read: <A>(path: string) => Promise<A>
  /** Sends a request whose response the visit does not need. With a body, it is a POST. */
  readonly send: (path: string, body?: object) => Promise<unknown>
  readonly random: Seeded.Seeded
  home: ReadonlyArray<Status>
}

export type Step = (visit: Visit) => Promise<unknown>

const anyPost = ({ home, random }: Visit): Status => {
  const status = random.pick(home)
  return status.reblog ?? status
}

const firstPage: Step = async (visit) => {
  visit.home = await visit.read(homePath)
}

const unreadCount: Step = ({ send }) => send("/api/v2/notifications/unread_count")
const markers: Step = ({ send }) => send("/api/v1/markers?timeline[]=home&timeline[]=notifications")

export const open: Step = async (visit) => {
  for (const step of [firstPage, unreadCount, markers]) await step(visit)
}

export const nextPage: Step = ({ home, send }) => send(`${homePath}&max_id=${home.at(-1)!.id}`)

const poll: Step = ({ home, send }) => send(`${homePath}&since_id=${home[0]!.id}`)
const thread: Step = (visit) => visit.send(`/api/v1/statuses/${anyPost(visit).id}/context`)
const profile: Step = (visit) => visit.send(`/api/v1/accounts/${anyPost(visit).account.id}/statuses?limit=20`)

const notificationsPath = "/api/v2/notifications?limit=20"
const saveMarker = ({ send }: Visit, id: string) => send("/api/v1/markers", { notifications: { last_read_id: id } })

const readNotifications: Step = async (visit) => {
  const page = await visit.read<{ notification_groups: Array<{ page_max_id: string }> }>(notificationsPath)
  const [newest] = page.notification_groups
  if (newest) await saveMarker(visit, newest.page_max_id)
}

const like: Step = (visit) => visit.send(`/api/v1/statuses/${anyPost(visit).id}/favourite`, {})

const post: Step = (visit) =>
  visit.send("/api/v1/statuses", {
    status: Words.text(visit.random),
    in_reply_to_id: visit.random.chance(0.2) ? anyPost(visit).id : undefined
  })

/** Each of these makes one request. All but the first need a Home that is not empty. */
export const kinds = {
  firstPage,
  nextPage,
  markers,
  poll,
  unreadCount,
  thread,
  notifications: ({ send }) => send(notificationsPath),
  profile,
  saveMarker: (visit) => saveMarker(visit, visit.home[0]!.id),
  like,
  post
} satisfies Record<string, Step>

/** What follows `open`, with the share of visits that have it. */
const reads: ReadonlyArray<readonly [number, Step]> = [
  [0.9, nextPage],
  [1, poll],
  [1, thread],
  [1, poll],
  [0.3, readNotifications],
  [0.3, profile]
]
const writes: typeof reads = [[0.5, like], [0.25, post]]

/** The mean. `open` has three requests, and `readNotifications` two. */
export const requestsPerVisit = [...reads, ...writes]
  .reduce((sum, [share, step]) => sum + share * (step === readNotifications ? 2 : 1), 3)

/** Draws the steps that follow `open`. They need a Home that is not empty. */
export const later = (random: Seeded.Seeded, hasAllReads = false): ReadonlyArray<Step> =>
  [
    ...reads.filter(([share]) => hasAllReads || random.chance(share)),
    ...writes.filter(([share]) => random.chance(share))
  ].map(([, step]) => step)

/** Draws the time before a step, in milliseconds. */
export const pauseMillis = (random: Seeded.Seeded): number => 5_000 + random.int(40_000)
