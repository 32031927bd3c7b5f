/** Describes the whole cluster: a summary of each cell, and the details of one. */
import * as Advice from "@rookery/domain/cluster/Advice"
import { type Cluster, Details, type Link, Summary } from "@rookery/domain/cluster/ClusterView"
import { Cache, Effect, Schema, type Scope } from "effect"
import { Cells, type Link as LinkState } from "../../datacenters/Cells.ts"
import * as AllCells from "./AllCells.ts"
import { inTime } from "./Deadlines.ts"
import * as Survey from "./Survey.ts"

const pulledMax = 12

const question = {
  name: "cluster-overview",
  /** The cell whose details are wanted. */
  request: Schema.Struct({ cell: Schema.String }),
  answer: Schema.Struct({ summary: Summary, details: Schema.NullOr(Details) })
}

const linkOf = ({ processes }: Survey.Survey, { cutAt, incoming, name }: LinkState, outgoing?: number): Link => {
  const lags = processes.flatMap(({ figures }) => figures?.lags ?? []).filter(({ cell }) => cell === name)
  const posts = lags.reduce((sum, lag) => sum + lag.posts, 0)
  return {
    cell: name,
    cut_seconds: cutAt === undefined ? null : Math.max(0, Date.now() - cutAt) / 1_000,
    lag_seconds: posts === 0 ? null : lags.reduce((sum, lag) => sum + lag.posts * lag.seconds, 0) / posts,
    incoming: cutAt === undefined && incoming !== Infinity ? incoming : null,
    outgoing: outgoing ?? null
  }
}

const pulledOf = ({ cluster }: Survey.Needs): Effect.Effect<Details["pulled"]> =>
  Effect.map(inTime(cluster.pulled(pulledMax)), (rows) =>
    rows === undefined ? null : {
      count: rows[0]?.count ?? 0,
      largest: rows.map(({ followers, id, username }) => ({ id: String(id), username, followers }))
    })

export const make = (
  needs: Survey.Needs
): Effect.Effect<(cell: string) => Effect.Effect<Cluster>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const cells = yield* Cells
    const { shardCount } = needs.directory
    // It keeps nothing: requests that arrive during a survey share it.
    const surveys = yield* Cache.make({ capacity: 1, timeToLive: 0, lookup: () => Survey.take(needs) })
    const describe = Effect.fnUntraced(function*({ cell }: typeof question.request.Type) {
      const links = cells.links()
      const isWanted = cell === cells.own
      const [survey, split, pulled, outgoing] = yield* Effect.all([
        Cache.get(surveys, undefined),
        inTime(cells.split),
        isWanted ? pulledOf(needs) : Effect.succeed(null),
        Effect.forEach(isWanted ? links : [], (link) => inTime(link.outgoing), { concurrency: "unbounded" })
      ], { concurrency: "unbounded" })
      const cutOffFrom = links.filter(({ cutAt }) => cutAt !== undefined).map(({ name }) => name)
      const details: Details = {
        ...survey,
        shard_count: shardCount,
        links: links.map((link, i) => linkOf(survey, link, outgoing[i])),
        pulled
      }
      const summary = { ...Advice.summaryOf({ ...survey, shardCount, cutOffFrom }), ...split && { split } }
      return { summary, details: isWanted ? details : null }
    })
    const ask = yield* AllCells.share(question, describe)
    return (cell) =>
      Effect.map(ask({ cell }), (replies) => ({
        at: new Date().toISOString(),
        cells: replies.map(({ answer, health, name }) => ({ name, health, summary: answer?.summary ?? null })),
        cell,
        details: replies.find(({ name }) => name === cell)?.answer?.details ?? null
      }))
  })
