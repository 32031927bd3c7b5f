/** Settings for Redis and NATS. Their URLs may name several servers. */
import * as NatsUrl from "@rookery/domain/servers/NatsUrl"
import * as SentinelUrl from "@rookery/domain/servers/SentinelUrl"
import { integer, optional, type Setting, url } from "./Setting.ts"

const singleRedis = url("REDIS_URL", ["redis:", "rediss:"], {
  example: "redis://host:6379 or redis+sentinel://one:26379,two:26379/name-of-the-primary",
  doc: "URL of the Redis server, or of its Sentinels. Without it, timeline snapshots are in memory only"
})

export const redisUrl: Setting<string | undefined> = {
  ...singleRedis,
  read: (text) => SentinelUrl.parse(text) === undefined ? singleRedis.read(text) : text
}

export const natsUrl: Setting<string | undefined> = {
  name: "NATS_URL",
  doc: "URL of the NATS server, or of several of one cluster. Without it, the bus works only within one process",
  fallback: undefined,
  allowed:
    "an address such as nats://host:4222 or tls://host:4222, or several with the same login, separated by commas",
  read: (text) => /^(nats|tls):\/\//i.test(text) && NatsUrl.parse(text) !== undefined ? text : undefined,
  show: (value) => value === undefined ? "" : NatsUrl.show(NatsUrl.parse(value)!)
}

export const natsStreamReplicas: Setting<number | undefined> = optional(
  integer("NATS_STREAM_REPLICAS", 1, 5, {
    fallback: 1,
    doc: "How many servers of a NATS cluster store the messages for other datacenters. With 3, one may fail"
  }),
  "as the stream has; 1 for a new one"
)
