import { expect, test } from "vitest"
import * as Advice from "../../src/cluster/Advice.ts"

const calm = { version: "1", seconds: 10, load: 0.1, needed: 0.2, full_mailboxes_per_second: 0, pool_waiters: 0 }
const resting = {
  timelines: 10,
  timelines_max: 100,
  timeline_loads_per_second: 0,
  timeline_evictions_per_second: 0,
  graph_loads_per_second: 0,
  graph_share: 0
}

const front = (figures = {}) => ({ address: "f", kind: "front", health: "healthy", figures: { ...calm, ...figures } })
const runner = (figures = {}, own = {}) => ({
  ...front({ ...figures, runner: { ...resting, ...own } }),
  address: "r",
  kind: "runner"
})
const single = (figures) => ({ ...runner(figures), kind: "single" })
const lost = (health) => ({ address: "x", kind: "runner", health, figures: null })
const down = (name) => ({ servers: [{ name, health: "silent" }] })
const churn = { timeline_loads_per_second: 50, timeline_evictions_per_second: 50 }

test.each([
  ["a calm cluster", [front(), runner()], {}, []],
  ["a busy runner", [front(), runner({ needed: 1.2 })], {}, ["add_runner"]],
  ["one busy runner of two", [front(), runner({ needed: 1.2 }), runner()], {}, []],
  ["a busy front", [front({ needed: 1.1 }), runner()], {}, ["add_front"]],
  ["a single process with some room", [single({ load: 0.7, needed: 1.2 })], {}, []],
  ["a single process at a whole core", [single({ load: 0.95, needed: 1.6 })], {}, ["use_more_cores"]],
  ["timelines that do not fit", [runner({}, { ...churn, timelines: 95 })], {}, ["raise_timelines"]],
  ["timelines that leave with their shards", [runner({}, churn)], {}, []],
  ["a full graph", [runner({}, { graph_loads_per_second: 50, graph_share: 0.99 })], {}, ["raise_graph"]],
  ["a graph that fills", [runner({}, { graph_loads_per_second: 50, graph_share: 0.3 })], {}, []],
  ["full mailboxes", [front({ full_mailboxes_per_second: 1 }), runner()], {}, ["raise_entities"]],
  ["full mailboxes some time today", [front({ full_mailboxes_per_second: 1, seconds: 9e3 }), runner()], {}, []],
  ["a short pool", [runner({ pool_waiters: 2 })], {}, ["raise_pool"]],
  ["a pool without Postgres", [runner({ pool_waiters: 2 })], down("Postgres"), ["restore_server Postgres"]],
  ["few shards", [runner(), runner()], { shardCount: 7 }, ["add_shards"]],
  ["a killed last runner", [front(), lost("gone")], {}, ["start_runner", "replace_process x"]],
  ["a frozen runner", [runner({ needed: 3 }), lost("silent")], {}, ["check_process x", "add_runner"]],
  ["a runner that is busy with its start", [runner(), { ...lost("silent"), phase: "starting" }], {}, []],
  ["the load of a start", [runner(), { ...runner({ needed: 2 }), phase: "starting" }], {}, []],
  ["a killed runner with a number", [runner(), { ...lost("gone"), number: 3 }], {}, ["replace_process runner 3"]],
  ["no report", [front(), lost("not_reporting")], {}, ["upgrade_process x"]],
  ["no bus", [front(), lost("not_reporting")], { ...down("NATS"), cutOffFrom: ["b"] }, ["restore_server NATS"]],
  ["a cut link", [runner()], { cutOffFrom: ["b"] }, ["restore_link b"]]
])("advice for %s", (_, processes, more, expected) => {
  const advice = Advice.of({ shardCount: 127, servers: [], cutOffFrom: [], processes, ...more })
  expect(advice.map(({ code, name, subject }) => `${code} ${name ?? subject}`.trim())).toEqual(expected)
})

test("a summary lists each version once, oldest first", () => {
  const processes = ["0.10.0", "0.9.0", "1.0.0", "0.10.0", "0.2.0"].map((version) => front({ version }))
  const { versions } = Advice.summaryOf({ shardCount: 127, servers: [], cutOffFrom: [], processes })
  expect(versions).toEqual(["0.2.0", "0.9.0", "0.10.0", "1.0.0"])
})
