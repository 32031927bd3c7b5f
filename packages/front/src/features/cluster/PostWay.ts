/**
 * Works out how a public post reaches its readers, from today's followers, modes and shards. Nothing records the way that
 * a post took.
 */
import { Delivery, type Way } from "@rookery/domain/cluster/ClusterView"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import type { AuthorRow, AuthorStore } from "@rookery/store/author/AuthorStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema, type Scope } from "effect"
import { Cells } from "../../datacenters/Cells.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import { audienceOf } from "../../read/Hydration.ts"
import * as AllCells from "./AllCells.ts"
import { inTime } from "./Deadlines.ts"
import * as Survey from "./Survey.ts"

interface Needs extends Survey.Needs, Pick<Deps, "reader"> {
  readonly authors: Pick<AuthorStore["Service"], "load">
}

const question = {
  name: "cluster-post-way",
  request: Schema.Struct({
    post: Schema.BigIntFromString,
    author: Schema.BigIntFromString,
    /** The author, or the post's group. */
    sender: Schema.BigIntFromString
  }),
  /** Null if its Postgres is too slow. */
  answer: Schema.NullOr(Delivery)
}

type Mode = Pick<AuthorRow, "followers" | "heading" | "mode" | "override">

/** A cell may have no row for an author whom nobody there follows. */
const unknownAuthor: Mode = { followers: 0, heading: "push", mode: "push", override: "auto" }

export const explainMode = (
  { followers, heading, mode, override }: Mode,
  limits: FanoutMode.Threshold
): Pick<Delivery, "mode" | "reason" | "threshold"> => {
  const { demoteShare, promoteAt } = limits
  const because = (reason: Delivery["reason"], threshold = promoteAt) => ({ mode, reason, threshold })
  if (FanoutMode.target(mode, heading, override, followers, limits) !== mode) return because("changing")
  if (override !== "auto") return because("set_by_operator")
  if (mode === "push") return because("few_followers")
  return followers >= promoteAt
    ? because("many_followers")
    : because("had_many_followers", Math.ceil(promoteAt * demoteShare))
}

const deliveryHere = Effect.fnUntraced(function*(needs: Needs, { author, post, sender }: typeof question.request.Type) {
  const { authors, cluster, directory, settings } = needs
  const holdsAll = Survey.isSingleProcess(needs)
  const [members, row, shards, hasPost] = yield* Effect.all([
    holdsAll ? Effect.succeed([]) : cluster.members,
    authors.load(AccountId.make(sender)),
    cluster.followersByShard(AccountId.make(sender)),
    cluster.hasPost(PostId.make(post))
  ], { concurrency: 2 })
  const owners = new Map(members.flatMap(({ address, shards }) => shards.map((shard) => [shard, address])))
  const runnerOf = (shard: number): string | null => holdsAll ? "" : owners.get(shard) ?? null
  const numberOf = (runner: string | null) => {
    const number = members.find(({ address }) => address === runner)?.number
    return number === undefined ? {} : { number }
  }
  const placeOf = (account: bigint) => {
    const shard = directory.shardOf(String(account))
    return { shard, runner: runnerOf(shard), ...numberOf(runnerOf(shard)) }
  }
  const sum = (rows: typeof shards): number => rows.reduce((all, { followers }) => all + followers, 0)
  const delivery: Delivery = {
    has_post: hasPost,
    author: placeOf(author),
    sender: placeOf(sender),
    ...explainMode(row ?? unknownAuthor, settings.fanoutThreshold ?? FanoutMode.defaultThreshold),
    followers: sum(shards),
    by_runner: Array.from(
      Map.groupBy(shards, ({ shard }) => runnerOf(shard)),
      ([runner, own]) => ({ runner, ...numberOf(runner), followers: sum(own) })
    ).sort((a, b) => b.followers - a.followers)
  }
  return delivery
})

/** Fails in the same way for a post that is not public as for one that does not exist. */
export const make = (
  needs: Needs
): Effect.Effect<(id: PostId) => Effect.Effect<Way, ApiError | StoreError>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const cells = yield* Cells
    const ask = yield* AllCells.share(
      question,
      (asked) => Effect.map(inTime(deliveryHere(needs, asked)), (delivery) => delivery ?? null)
    )
    return Effect.fnUntraced(function*(id) {
      const item = yield* needs.reader.one(undefined, id)
      if (![item, item.inner ?? item].every((one) => Audience.isPublic(audienceOf(one)))) return yield* notFound()
      const [author, group] = [item.author.row, item.group?.row]
      const replies = yield* ask({ post: id, author: author.id, sender: (group ?? author).id })
      return {
        id: String(id),
        username: author.username,
        group: group?.username ?? null,
        cell: cells.ownerOf(id),
        cells: replies.map(({ answer, health, name }) => ({
          name,
          health: answer === null ? "silent" : health,
          delivery: answer ?? null
        }))
      } satisfies Way
    })
  })
