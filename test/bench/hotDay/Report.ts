import { Number as Numbers } from "effect"
import type { Goal, Report } from "../harness/Bench.ts"
import { format, type Table } from "../harness/Table.ts"
import type { Result } from "./Run.ts"

const growthOf = ({ notifications, notificationsAtTenth }: Result): ReadonlyArray<number> =>
  notifications.map(({ buffers }, i) => buffers / Math.max(1, notificationsAtTenth[i]!.buffers))

const tablesOf = (result: Result): ReadonlyArray<Table> => {
  const { actions, crowds, followers, notifications, notificationsAtTenth: tenth, star } = result
  return [{
    title: `Buffers of the heaviest statement with ${format(followers)} followers, by the planner's statistics`,
    columns: ["", ...Object.keys(actions)],
    rows: actions.fresh.map(({ name }, i) => [name, ...Object.values(actions).map((all) => all[i]!.buffers)])
  }, {
    title: "Buffers of reading notifications",
    columns: ["", "a tenth of the crowd", "whole crowd", "factor", "first read, a tenth", "first read, whole"],
    rows: notifications.map((
      { buffers, first, name },
      i
    ) => [name, tenth[i]!.buffers, buffers, growthOf(result)[i]!, tenth[i]!.first, first])
  }, {
    title: "One request of a crowd",
    columns: ["", "statements", "buffers", "CPU ms, server and Postgres", "failed"],
    rows: Object.entries(crowds).map(([name, one]) => [name, one.statements, one.buffers, one.cpuMillis, one.failed])
  }, {
    title: "Bystanders",
    columns: ["while", "seconds", "requests", "failed", "longest wait, ms"],
    rows: [star.baseline, ...star.phases].map((
      one
    ) => [one.name, one.seconds, one.requests, one.failed, one.longestMillis])
  }, {
    title: "Index entries that are read while the star leaves, for each follower",
    columns: ["table", "entries"],
    rows: star.entries.slice(0, 6).map(({ perFollower, table }) => [table, perFollower])
  }]
}

const atMost = (what: string, limit: number, ...values: ReadonlyArray<number>): Goal => {
  const worst = Math.max(...values)
  return { what, goal: `≤ ${format(limit)}`, measured: format(worst), isMet: worst <= limit }
}

const exactly = (what: string, wanted: number, value: number): Goal => (
  { what, goal: format(wanted), measured: format(value), isMet: value === wanted }
)

const goalsOf = (result: Result): ReadonlyArray<Goal> => {
  const { actions, crowds, firstPage, star: { bells, entries, phases } } = result
  const failures = (all: ReadonlyArray<{ readonly failed: number }>) => Numbers.sumAll(all.map(({ failed }) => failed))
  return [
    atMost(
      "buffers of a statement of an action or Home",
      250,
      ...Object.values(actions).flat().map((one) => one.buffers)
    ),
    atMost("buffers of a thread in a crowd", 1_500, crowds.thread.buffers, crowds["thread, Top"].buffers),
    atMost(
      "CPU time of its public page, in Homes",
      12,
      crowds["public page"].cpuMillis / crowds["first Home"].cpuMillis
    ),
    atMost("growth of notification reads with ten times the crowd", 2, ...growthOf(result)),
    atMost("index entries of a deletion, for each follower", 10, Numbers.sumAll(entries.map((one) => one.perFollower))),
    exactly("subscribers who are notified", bells.wanted, bells.notified),
    atMost("notifications in one transaction", 1_000, bells.mostTogether),
    ...firstPage.map(({ found, name, wanted }) => exactly(`${name} replies on the first page`, wanted, found)),
    atMost("statements of a follow in a storm", 2.5, crowds.follow.statements),
    atMost("statements of an unfollow in a storm", 2.5, crowds.unfollow.statements),
    exactly("failed requests of crowds", 0, failures(Object.values(crowds))),
    exactly("failed requests of bystanders", 0, failures(phases)),
    atMost("longest wait of a bystander, ms", 500, ...phases.map(({ longestMillis }) => longestMillis))
  ]
}

export const report = (result: Result): Report<Result> => (
  { tables: tablesOf(result), charts: [], goals: goalsOf(result), data: result }
)
