/** People who come every three hours, for 60 reads, four likes and two posts a day. Requests go one at a time. */
import * as Seeded from "@rookery/testkit/internal/Seeded"
import { Effect } from "effect"
import * as Words from "../archive/Words.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { homePath } from "../load/Scripts.ts"
import { tokenOf } from "../load/Tokens.ts"

export const visitsPerDay = 8
const dayMillis = 86_400_000
const roundMillis = dayMillis / visitsPerDay

interface Status {
  readonly id: string
  readonly account: { readonly id: string }
  readonly reblog: Status | null
}

interface Visit {
  readonly send: <A = ReadonlyArray<Status>>(path: string, body?: object) => Promise<A>
  readonly random: Seeded.Seeded
  home: ReadonlyArray<Status>
}

type Step = (visit: Visit) => Promise<unknown>

const anyPost = ({ home, random }: Visit): Status => {
  const status = random.pick(home)
  return status.reblog ?? status
}

const open: Step = async (visit) => {
  visit.home = await visit.send(homePath)
  await visit.send("/api/v2/notifications/unread_count")
  await visit.send("/api/v1/markers?timeline[]=home&timeline[]=notifications")
}

const poll: Step = ({ home, send }) => send(`${homePath}&since_id=${home[0]!.id}`)

const readNotifications: Step = async ({ send }) => {
  const page = await send<{ notification_groups: Array<{ page_max_id: string }> }>("/api/v2/notifications?limit=20")
  const [newest] = page.notification_groups
  if (newest) await send("/api/v1/markers", { notifications: { last_read_id: newest.page_max_id } })
}

/** What follows `open`, with the share of visits that have it. */
const reads: ReadonlyArray<readonly [number, Step]> = [
  [0.9, ({ home, send }) => send(`${homePath}&max_id=${home.at(-1)!.id}`)],
  [1, poll],
  [1, (visit) => visit.send(`/api/v1/statuses/${anyPost(visit).id}/context`)],
  [1, poll],
  [0.3, readNotifications],
  [0.3, (visit) => visit.send(`/api/v1/accounts/${anyPost(visit).account.id}/statuses?limit=20`)]
]
const writes: typeof reads = [
  [0.5, (visit) => visit.send(`/api/v1/statuses/${anyPost(visit).id}/favourite`, {})],
  [0.25, (visit) =>
    visit.send("/api/v1/statuses", {
      status: Words.text(visit.random),
      in_reply_to_id: visit.random.chance(0.2) ? anyPost(visit).id : undefined
    })]
]

export interface Round {
  readonly port: number
  readonly people: number
  readonly seed: number
  /** The earlier round stands for the days before, so it has every kind of read. */
  readonly isEarlier: boolean
}

/** Everybody visits once. Midnight falls so that an eighth of the later round's visits are the first of a day. */
export const round = Effect.fnUntraced(function*({ isEarlier, people, port, seed }: Round) {
  const random = Seeded.make(seed + Number(isEarlier))
  const connection = HttpConnection.open(port)
  yield* Effect.addFinalizer(() => Effect.sync(connection.close))
  const [all, homes] = [Histogram.make(), Histogram.make()]
  const begin = dayMillis - (1 - 1 / visitsPerDay + Number(isEarlier)) * roundMillis
  let now = begin

  const sendAs = (person: number): Visit["send"] => (path, body) =>
    new Promise((resolve, reject) => {
      const [method, json] = body === undefined ? ["GET", ""] : ["POST", JSON.stringify(body)]
      const hostAndClock = `127.0.0.1:${port}\r\nX-Cache-Clock: ${Math.round(now)}`
      const sentAt = performance.now()
      connection.send(HttpConnection.request(method, path, hostAndClock, tokenOf(person), json), (answer) => {
        for (const one of path === homePath ? [all, homes] : [all]) Histogram.record(one, performance.now() - sentAt)
        if (answer?.status === 200) resolve(JSON.parse(answer.body.toString()))
        else reject(new Error(`${method} ${path}: ${answer?.status ?? "no response"}`))
      })
    })

  const schedule = Array.from({ length: people }, (_, person) => {
    const visit: Visit = { send: sendAs(person), random, home: [] }
    const later = [
      ...reads.filter(([share]) => isEarlier || random.chance(share)),
      ...writes.filter(([share]) => random.chance(share))
    ]
    let at = begin + roundMillis * person / people
    return [
      { at, run: () => open(visit) },
      ...later.map(([, step]) => ({ at: at += 5_000 + random.int(40_000), run: () => step(visit) }))
    ]
  })
  for (const { at, run } of schedule.flat().sort((a, b) => a.at - b.at)) {
    now = at
    yield* Effect.promise(run)
  }
  return { requests: all.count, homeMillis: Histogram.summary(homes).p50 }
}, Effect.scoped)
