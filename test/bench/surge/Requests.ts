/** The mixes of requests. */
import * as Seeded from "@rookery/testkit/Seeded"
import * as HttpConnection from "../load/HttpConnection.ts"
import type { Kind, SurgePlan } from "./Plan.ts"

const kindOf = {
  home: "core",
  post: "core",
  reply: "core",
  user: "normal",
  notifications: "normal",
  thread: "normal",
  like: "normal",
  unread: "normal",
  trends: "extra",
  search: "extra",
  directory: "extra"
} as const
type Name = keyof typeof kindOf
type Mix = Readonly<Partial<Record<Name, number>>>

const usual: Mix = {
  home: 0.55,
  post: 0.05,
  user: 0.15,
  notifications: 0.1,
  trends: 0.05,
  search: 0.05,
  directory: 0.05
}
const ofDay: Mix = { home: 0.5, thread: 0.15, like: 0.1, unread: 0.1, reply: 0.05, trends: 0.05, search: 0.05 }

export interface Request {
  readonly name: Name
  readonly kind: Kind
  readonly bytes: Buffer
}

/** Returns a function that makes the next request, by default of a random name. */
export const make = ({ day, only, people, port, seed }: Omit<SurgePlan, "connections" | "phases">) => {
  const random = Seeded.make(seed)
  const host = `127.0.0.1:${port}`
  let posts = 0
  const post = (): string => random.pick(day!.posts)
  const status = (more: object): string => JSON.stringify({ status: `${seed} ${posts++} the quick brown fox`, ...more })
  const requests: Readonly<Record<Name, () => readonly [method: string, path: string, json?: string]>> = {
    home: () => ["GET", "/api/v1/timelines/home?limit=20"],
    post: () => ["POST", "/api/v1/statuses", status({})],
    reply: () => ["POST", "/api/v1/statuses", status({ in_reply_to_id: post() })],
    user: () => ["GET", `/api/v1/accounts/${random.pick(people).accountId}/statuses?limit=20`],
    notifications: () => ["GET", "/api/v1/notifications?limit=20"],
    // As the web app reads a long one.
    thread: () => ["GET", `/api/v1/statuses/${post()}/context?page_size=60&order=top`],
    like: () => ["POST", `/api/v1/statuses/${post()}/favourite`, "{}"],
    unread: () => ["GET", "/api/v2/notifications/unread_count"],
    trends: () => ["GET", "/api/v1/trends/tags"],
    search: () => ["GET", `/api/v2/search?type=accounts&q=${String.fromCharCode(97 + Math.floor(random.next() * 26))}`],
    directory: () => ["GET", "/api/v1/directory?limit=20"]
  }
  const weights = Object.fromEntries(
    Object.entries(day === undefined ? usual : ofDay).filter(([name]) =>
      only === undefined || name === only || kindOf[name as Name] === only
    )
  ) as Record<Name, number>
  return (name: Name = random.weighted(weights)): Request => {
    const { token } = random.pick(people)
    const [method, path, json] = requests[name]()
    return { name, kind: kindOf[name], bytes: HttpConnection.request(method, path, host, token, json) }
  }
}
