/**
 * What the page for the cluster shows. The same JSON travels over the bus, between cells and to the browser, so a later
 * release may only add optional keys.
 */
import { Schema } from "effect"
import * as FanoutMode from "../timelines/FanoutMode.ts"

const { Array: List, Boolean: Flag, Finite: Decimal, Int: Count, NullOr, String: Text, Struct } = Schema

const about = <S extends Schema.Top>(schema: S, description: string) => schema.annotateKey({ description })

export const Health = Schema.Literals(["healthy", "not_reporting", "silent", "gone"]).annotate({
  description: "`not_reporting`: it seems to run, but did not answer over the bus. " +
    "`silent`: it hangs or is cut off. `gone`: it has ended without leaving the cluster"
})
export type Health = typeof Health.Type

const RunnerFigures = Struct({
  actors: Struct({ author: Count, post_owner: Count, user_timeline: Count, session: Count }),
  timelines: about(Count, "Home timelines in memory"),
  timelines_max: Count,
  deliveries_per_second: Decimal,
  reads_per_second: about(Decimal, "Of home timelines"),
  postgres_share: about(NullOr(Decimal), "The share of these reads that needed Postgres; null without reads"),
  timeline_loads_per_second: Decimal,
  timeline_evictions_per_second: Decimal,
  graph_loads_per_second: Decimal,
  graph_share: about(Decimal, "The used share of `GRAPH_MEGABYTES_MAX`")
})

const SlowRoute = Struct({
  route: about(Text, "The method and the pattern"),
  requests: Count,
  seconds_max: Decimal,
  seconds: about(
    Schema.Record(Text, Decimal),
    "The time that these requests spent in `front`, `postgres`, `runners`, `cells` and `other`"
  )
})

/** What a process says about itself. */
export const Figures = Struct({
  version: Text,
  seconds: about(Decimal, "The time that the rates cover: since an earlier request, or since the process started"),
  load: about(Decimal, "The used share of its capacity, over the last 30 seconds"),
  needed: about(Decimal, "The processes that this load needs"),
  memory_bytes: Count,
  requests_per_second: Decimal,
  streams: Count,
  bus_messages_per_second: Decimal,
  full_mailboxes_per_second: Decimal,
  pool_waiters: about(Decimal, "The mean number of operations that waited for a connection to Postgres"),
  lags: about(List(Struct({ cell: Text, posts: Count, seconds: Decimal })), "The mean delay of posts from other cells"),
  slow_routes: Schema.optionalKey(
    List(SlowRoute).annotate({ description: "The requests of the last hour that took `SLOW_REQUEST_MILLIS`, by route" })
  ),
  runner: NullOr(RunnerFigures)
})
export type Figures = typeof Figures.Type

export const Phase = Schema.Literals(["starting", "draining"]).annotate({
  description: "Only while it joins the cluster and takes its shards, or hands them over and stops"
})
export type Phase = typeof Phase.Type

const memberNumber = Schema.optionalKey(Count.annotate({
  description: "If Rookery has started the process on this machine: its number in the console, as in `runner 2`"
}))

export const Process = Struct({
  address: about(Text, "Its name in `rookery status`. Empty for a single process"),
  kind: Schema.Literals(["front", "runner", "single"]),
  number: memberNumber,
  health: Health,
  phase: Schema.optionalKey(Phase),
  shards: about(List(Count), "Numbered from 1"),
  figures: NullOr(Figures)
})
export type Process = typeof Process.Type

export const Server = Struct({
  name: Schema.Literals(["Postgres", "Redis", "NATS"]),
  health: Health,
  version: NullOr(Text),
  connections: Schema.optionalKey(Struct({ open: Count, active: Count, max: Count })),
  operations_per_second: Schema.optionalKey(Decimal),
  memory_bytes: Schema.optionalKey(Count)
})
export type Server = typeof Server.Type

export const Link = Struct({
  cell: about(Text, "The other end"),
  cut_seconds: about(NullOr(Decimal), "For how long it has been down; null while it is up"),
  lag_seconds: about(NullOr(Decimal), "The mean age of its recent posts on arrival; null without any"),
  incoming: about(NullOr(Count), "Messages that wait there for this cell; null if unknown"),
  outgoing: about(NullOr(Count), "Messages that wait here for that cell; null if unknown")
})
export type Link = typeof Link.Type

export const Advice = Struct({
  code: about(Text, "Such as `add_runner`. Later releases may add more"),
  subject: about(Text, "The process, server or cell that it is about, or empty"),
  name: Schema.optionalKey(Text.annotate({ description: "Such as `runner 2`, if that process has a number" }))
})
export type Advice = typeof Advice.Type

export const Summary = Struct({
  versions: List(Text),
  fronts: Count,
  runners: Count,
  load: about(Decimal, "Of the busiest process"),
  troubled: about(Count, "Processes and servers that are not healthy"),
  cut_off_from: List(Text),
  advice: about(List(Advice), "What to do, the most urgent first"),
  split: Schema.optionalKey(
    Struct({
      other: about(Text, "The other half"),
      swept: about(Decimal, "The share of the other half's data that this cell has deleted, from 0 to 1")
    }).annotate({ description: "Present in a cell that came from a split, and in the other half until it has swept" })
  )
})
export type Summary = typeof Summary.Type

export const Details = Struct({
  shard_count: Count,
  processes: List(Process),
  servers: List(Server),
  links: List(Link),
  pulled: about(
    NullOr(Struct({ count: Count, largest: List(Struct({ id: Text, username: Text, followers: Count })) })),
    "Authors whose posts are pulled, with their followers in this cell; null while Postgres does not answer"
  )
})
export type Details = typeof Details.Type

const cellName = about(Text, "Empty if the server has only one")

export const Cluster = Struct({
  at: Text.annotate({ format: "date-time" }),
  cells: List(Struct({ name: cellName, health: Health, summary: NullOr(Summary) })),
  cell: about(Text, "The cell that `details` describes"),
  details: about(NullOr(Details), "Null if that cell did not answer")
})
export type Cluster = typeof Cluster.Type

const Place = Struct({
  shard: Count,
  runner: about(NullOr(Text), "Null while no runner has the shard, and empty for a single process"),
  number: memberNumber
})

export const Delivery = Struct({
  has_post: about(Flag, "Whether it has a row for the post. Only the post's own cell stores the content for good"),
  author: about(Place, "Where the author's actor runs in this cell"),
  sender: about(Place, "The same for the actor that delivers: the author's, or the group's"),
  mode: Schema.Literals(FanoutMode.modes),
  reason: Schema.Literals(["few_followers", "many_followers", "had_many_followers", "set_by_operator", "changing"]),
  threshold: about(Count, "The number of followers at which the mode changes next"),
  followers: Count,
  by_runner: List(Struct({ runner: Place.fields.runner, number: memberNumber, followers: Count }))
})
export type Delivery = typeof Delivery.Type

export const Way = Struct({
  id: Text,
  username: about(Text, "Who wrote or reposted it"),
  group: about(NullOr(Text), "The group whose members get it in place of the author's followers"),
  cell: cellName,
  cells: List(Struct({ name: cellName, health: Health, delivery: NullOr(Delivery) }))
})
export type Way = typeof Way.Type
