/**
 * Moves follows and follow requests in both directions. The old datacenter knows all of them. An old follow ends only
 * when the new one exists, so a repeated move finds exactly those that are left.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { int8s } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import * as ApplyAccounts from "../postgres/ApplyAccounts.ts"
import { lock } from "../postgres/ApplyEdges.ts"
import * as FollowRows from "./FollowRows.ts"
import * as Step from "./Step.ts"

const acceptFollowers = Step.make(
  MoveRequests.acceptFollowers,
  Effect.fnUntraced(function*({ sql }, request) {
    yield* Step.lockArrival(sql, request)
    yield* FollowRows.acceptInAdvance(sql, request.people.map((follower) => [follower, request.successor]))
    return {}
  })
)

/** Accepts the successor only for people who have accepted the former account, by this datacenter's own rows. */
const acceptSuccessor = Step.make(
  MoveRequests.acceptSuccessor,
  Effect.fnUntraced(function*({ sql }, { former, people, successor }) {
    const rows = yield* sql<{ followee: AccountId }>`
    SELECT followee FROM follows WHERE follower = ${former} AND followee = ANY(${
      int8s(people)
    }) AND active AND NOT is_remote(followee)`
    yield* FollowRows.acceptInAdvance(sql, rows.map(({ followee }) => [successor, followee]))
    return { accepted: rows.map(({ followee }) => followee) }
  })
)

const switchFollowers = Step.make(
  MoveRequests.switchFollowers,
  Effect.fnUntraced(function*({ datacenters, invalidations, sql }, request) {
    const { former, isAccepted, people, successor } = request
    if (!people.every((id) => Datacenters.isOwn(datacenters, id))) {
      return yield* Effect.fail("a follower belongs to another datacenter")
    }
    if (Datacenters.isOwn(datacenters, successor)) yield* Step.lockArrival(sql, request)
    yield* lock(sql, [former, successor, ...people])
    for (const follower of people) {
      const flags = yield* FollowRows.end(sql, [follower, former])
      if (flags !== undefined) yield* FollowRows.start(sql, [follower, successor], flags, isAccepted)
    }
    invalidations.push(Step.relationsChanged([former, successor, ...people]))
    return {}
  })
)

const follow = Step.make(
  MoveRequests.follow,
  Effect.fnUntraced(function*(context, request) {
    const { invalidations, sql } = context
    const ids = [request.successor, ...request.people.map(({ id }) => id)]
    if ((yield* Step.lockArrival(sql, request)).isOpen) return yield* Effect.fail("the new account is in use already")
    yield* ApplyAccounts.ensure(sql, context, ids)
    yield* lock(sql, ids)
    for (const { id, isAccepted, ...flags } of request.people) {
      yield* FollowRows.start(sql, [request.successor, id], flags, isAccepted)
    }
    invalidations.push(Step.relationsChanged(ids))
    return {}
  })
)

export const steps = [acceptFollowers, acceptSuccessor, switchFollowers, follow]

interface Other {
  readonly id: AccountId
  readonly place: bigint
  readonly reblogs: boolean
  readonly notify: boolean
  readonly languages: ReadonlyArray<string> | null
}

/** Requests come first: one that is accepted meanwhile is then found among the follows. */
const sources = [
  { isAccepted: false, rows: "SELECT account AS follower, target AS followee, * FROM follow_requests" },
  { isAccepted: true, rows: "SELECT * FROM follows WHERE active" }
]

/** Calls `use` with the followers or followees of the former account, oldest first, in groups of one datacenter. */
const forEachGroup = Effect.fnUntraced(function*<E>(
  { datacenters, sql }: Step.MoveContext,
  { former, successor }: Step.Move,
  side: "follower" | "followee",
  use: (datacenter: number, people: ReadonlyArray<Other>, isAccepted: boolean) => Effect.Effect<void, E>
) {
  for (const { isAccepted, rows } of sources) {
    for (let after = 0n;;) {
      const page = yield* sql<Other>`
        SELECT ${sql(side)} AS id, r.id AS place, reblogs, notify, languages FROM (${sql.literal(rows)}) r
        WHERE ${sql(side === "follower" ? "followee" : "follower")} = ${former} AND ${
          sql(side)
        } <> ${successor} AND r.id > ${after}
        ORDER BY r.id LIMIT ${MoveRequests.pageMax}`
      if (page.length === 0) break
      for (const [owner, people] of Map.groupBy(page, ({ id }) => Datacenters.ownerOf(datacenters, id)!)) {
        yield* use(owner, people, isAccepted)
      }
      after = page.at(-1)!.place
    }
  }
})

/** Lets the successor, in the datacenter `to`, follow the people whom the former account follows. */
export const moveFollowees = (context: Step.MoveContext, move: Step.Move, to: number) =>
  forEachGroup(
    context,
    move,
    "followee",
    Effect.fnUntraced(function*(owner, people) {
      const ids = people.map(({ id }) => id)
      const { accepted } = yield* acceptSuccessor.at(context, owner, { ...move, people: ids })
      yield* follow.at(context, to, {
        ...move,
        people: people.map((one) => ({ ...one, isAccepted: accepted.includes(one.id) }))
      })
      yield* Step.here(
        context,
        Effect.fnUntraced(function*({ invalidations, sql }) {
          yield* lock(sql, [move.former, ...ids])
          for (const id of ids) yield* FollowRows.end(sql, [move.former, id])
          invalidations.push(Step.relationsChanged([move.former, ...ids]))
        })
      )
    })
  )

/**
 * Lets the followers of the former account follow the successor instead. Calls `onMoved` with the size of each finished
 * group.
 */
export const moveFollowers = (
  context: Step.MoveContext,
  move: Step.Move,
  to: number,
  onMoved: (count: number) => Effect.Effect<void>
) =>
  forEachGroup(
    context,
    move,
    "follower",
    Effect.fnUntraced(function*(owner, group, isAccepted) {
      const people = group.map(({ id }) => id)
      if (isAccepted) yield* acceptFollowers.at(context, to, { ...move, people })
      yield* switchFollowers.at(context, owner, { ...move, people, isAccepted })
      if (isAccepted) yield* onMoved(people.length)
    })
  )
