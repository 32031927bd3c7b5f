/** Texts of the page for the cluster. They load with it (cluster/Texts.ts). */
import { counted } from "../../Grammar.ts"

export const cluster = {
  allWell: "Everything works. There is nothing to do.",
  tour: "This demo runs in one process. To watch three cells at work, run this in a terminal:",
  moreAdvice: (count: string) => `More to do: ${count}`,
  stale: (time: string) => `The server does not respond. This picture is from ${time}.`,
  updated: (time: string) => `Updated ${time}`,
  advice: {
    restore_server: (name: string) => `Bring ${name} back: it does not respond.`,
    start_runner: "Start a runner: none is running.",
    check_process: (address: string) => `Check ${address}: it hangs or is cut off. Restart it if that lasts.`,
    restore_link: (cell: string) => `Restore the link to ${cell}. Changes wait until it is back.`,
    replace_process: (address: string) => `Replace ${address}: it has ended unexpectedly.`,
    use_more_cores: "Use more cores: start Rookery with --fronts 2.",
    add_runner: "Add a runner. Shards move to it within seconds.",
    add_front: "Add a front: the others are too busy.",
    raise_entities: "Raise RESIDENT_ENTITIES_MAX, or add a runner: actors refuse messages.",
    raise_timelines: "Raise RESIDENT_TIMELINES_MAX, or add a runner: timelines do not fit in memory.",
    raise_graph: "Raise GRAPH_MEGABYTES_MAX: the follows do not fit in memory.",
    raise_pool:
      "Raise DATABASE_POOL_MAX if Postgres has CPU to spare. Otherwise give it a larger machine, or add a cell.",
    add_shards: "Use more shards: each runner should have at least four.",
    upgrade_process: (address: string) =>
      `Check ${address}: it does not report. It may hang, or have no connection to NATS.`,
    check_cell: (cell: string) => `Check the fronts of ${cell}: the cell does not respond.`,
    upgrade_cell: (cell: string) => `Check ${cell}: it has no front.`
  },
  states: {
    healthy: "Healthy",
    starting: "Starting",
    draining: "Draining",
    attention: "Needs attention",
    not_reporting: "Not reporting",
    silent: "Not responding",
    gone: "Ended"
  },
  cells: "Cells",
  cellsHint: "Choose one to see its links and what is inside",
  cell: (name: string) => `Cell ${name}`,
  link: {
    between: (one: string, other: string) => `Link between ${one} and ${other}:`,
    detour: (from: string, other: string) => `Not reachable from ${from}; ${other} reaches it`,
    restore: (detour: string) => `${detour}. Restore the link: changes wait.`,
    lag: "Lag",
    backlog: "Backlog",
    cut: "Cut"
  },
  parts: "Processes and servers",
  process: "Process",
  singleHint: "One process is both front and runner: it serves the requests and hosts all actors.",
  fronts: "Fronts",
  runners: "Runners",
  runner: "Runner",
  shards: "Shards",
  servers: "Servers",
  splitFrom: (cell: string, other: string) => `${cell} was split from ${other}`,
  sweep: (cell: string, other: string) => `After the split, ${cell} is deleting the data of ${other}`,
  frontCount: counted("en", { one: "# front", other: "# fronts" }),
  runnerCount: counted("en", { one: "# runner", other: "# runners" }),
  shardCount: counted("en", { one: "# shard", other: "# shards" }),
  followers: counted("en", { one: "# follower", other: "# followers" }),
  load: "Load",
  requests: (rate: string) => `${rate} requests/s`,
  commands: (rate: string) => `${rate} commands/s`,
  messages: (rate: string) => `${rate} messages/s`,
  activeQueries: (count: string) => `Active queries: ${count}`,
  connections: "Connections",
  mapHint: "Each square is a shard, marked like its runner.",
  shard: (number: string) => `Shard ${number}`,
  noRunner: "No runner",
  moved: (count: string) => `Just moved: ${count}`,
  withoutRunner: (count: string) => `Without a runner: ${count}`,
  actors: "Actors",
  actorsHint: "How many are in memory, and what they do",
  actorJobs: {
    author: "One for each account that is posting. It commits the posts in order, and delivers them.",
    postOwner: "One for each post that is changing. It puts likes, votes, edits and the deletion in order.",
    userTimeline: "One for each recent reader. It keeps their home timeline, and whom they follow and hide.",
    session: "One for each person who is online. It sends live events to their fronts."
  },
  timelines: "Timelines in memory",
  partOf: (part: string, whole: string) => `${part} of ${whole}`,
  deliveries: "Deliveries per second",
  postgresReads: "Reads that need Postgres",
  slow: {
    title: "Slowest routes",
    hint: "Slow requests of the last hour. The log has the details",
    none: "No request was slow.",
    route: "Route",
    requests: "Slow requests",
    slowest: "Slowest",
    mostly: "Mostly waiting for",
    places: {
      front: "The front",
      postgres: "Postgres",
      runners: "Runners",
      cells: "Other cells",
      other: "Something else"
    }
  },
  pulled: {
    title: "Pulled authors",
    hint: "Their posts are merged into a timeline when it is read",
    none: "None. Every post is pushed to its followers.",
    unknown: "Unknown while Postgres does not respond.",
    more: (count: string) => `and ${count} more`
  },
  way: {
    title: "A post’s way",
    hint: "From today’s followers and shards. It is not a record of what happened",
    field: "Link or ID of a public post",
    show: "Show",
    newest: "Newest post",
    notFound: "There is no such public post.",
    unreachable: "The post’s cell does not respond.",
    postBy: (name: string) => `Post by ${name}`,
    author: "Its Author actor commits it",
    group: (name: string) => `The group ${name} passes it on to its members`,
    delivery: "It reaches the followers",
    singleProcess: "The single process",
    owns: "Owns the post",
    has: "Has the post",
    lacks: "Does not have it",
    modes: {
      push: "Pushed",
      pull: "Pulled",
      both: "Pushed and pulled"
    },
    reasons: {
      few_followers: (limit: string) => `Pull begins at ${limit} followers.`,
      many_followers: (limit: string) => `It has reached the threshold of ${limit} followers.`,
      had_many_followers: (limit: string) => `It had more followers, and is pushed again below ${limit}.`,
      set_by_operator: "An operator has set this.",
      changing: "It is about to change between push and pull."
    }
  }
}
