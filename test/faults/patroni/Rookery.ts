/** A cluster of two runners and a front on a database of the Patroni group, and what its clients were promised. */
import * as LocalCluster from "@rookery/cluster/local/LocalCluster"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"
import * as Visitors from "../Visitors.ts"

export type Rookery = Effect.Success<ReturnType<typeof start>>

export const accounts = 300
export const runners = 2
const writerCount = 3

/** Starts it until the scope closes. `name` says how it finds the primary. */
export const start = Effect.fnUntraced(function*(name: string, postgresUrl: string, keep: (log: string) => void) {
  const folder = yield* Program.folder
  const redis = yield* RedisServer.start({ folder: join(folder, "redis") })
  const nats = yield* NatsServer.start({ folder: join(folder, "nats") })
  const cluster = yield* LocalCluster.make({
    folder,
    servers: { postgresUrl, redisUrl: redis.url, natsUrl: nats.url },
    // All machines share this one's processors, which is no reason to shed load.
    env: { RATE_LIMITS: "off", REQUEST_WAIT_MILLIS_MAX: "0", RATE_LIMIT_EXEMPT: "127.0.0.1" },
    onLine: (member, line) => keep(`${name}, ${member}: ${line}`)
  })
  const people = yield* Effect.provide(
    Visitors.populate(accounts, writerCount + 2),
    TestCluster.withoutActors(postgresUrl)
  )
  const [front] = yield* Effect.all(
    [cluster.startFront(), ...Array.from({ length: runners }, () => cluster.startRunner())],
    { concurrency: "unbounded" }
  )
  const url = front.url
  const [follower, loner] = [people[writerCount]!, people[writerCount + 1]!]
  const writers = people.slice(0, writerCount).map((visitor, i) => ({ visitor, id: i + 1, rounds: 0 }))
  const acknowledged = {
    /** Ids by text. */
    posts: new Map<string, string>(),
    scheduled: new Array<string>(),
    /** Each is "account post" or "follower followee". */
    likes: new Set<string>(),
    follows: new Set<string>()
  }
  for (const { id } of writers) {
    yield* Visitors.write(follower, `${url}/api/v1/accounts/${id}/follow`)
    acknowledged.follows.add(`${writerCount + 1} ${id}`)
  }
  const lonersPost = yield* Visitors.post(loner, url, "alone")
  acknowledged.posts.set("alone", lonersPost)
  // Pages with a like ask Postgres for the viewer state, as long as it seems to be there.
  yield* Visitors.write(loner, `${url}/api/v1/statuses/${lonersPost}/favourite`)
  acknowledged.likes.add(`${writerCount + 2} ${lonersPost}`)
  return {
    name,
    url,
    postgresUrl,
    members: cluster.members,
    acknowledged,
    writers,
    /** Follows the writers. */
    follower,
    /** Has a home timeline that does not change, so the front has all of it in its caches. */
    loner,
    lonersPost
  }
})
