/**
 * Moves an account to another datacenter (decision 177). An id tells its owner, so the person gets a new account there:
 * the successor. It takes over name, password, settings and relations. The former account keeps the posts, under
 * another name.
 */
import { Bus } from "@rookery/bus/Bus"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as Invalidations from "@rookery/entities/Invalidations"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { type AccountRow, AccountStore, usernameKey } from "@rookery/store/accounts/AccountStore"
import * as EmailSql from "@rookery/store/accounts/EmailSql"
import { IdSource } from "@rookery/store/ids/IdSource"
import { isMember } from "@rookery/store/posts/AudienceSql"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import { runStep } from "../identity/ReservationSteps.ts"
import * as UsernameReservationStore from "../identity/UsernameReservationStore.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as MoveRequests from "../messages/requests/MoveRequests.ts"
import { Refused } from "../Refused.ts"
import * as SweepState from "../split/data/SweepState.ts"
import { type Linked, nameOf, others } from "../Topology.ts"
import * as Accounts from "./Accounts.ts"
import * as Follows from "./Follows.ts"
import * as OwnData from "./OwnData.ts"
import * as References from "./References.ts"
import type { Move, MoveContext } from "./Step.ts"

export interface Options {
  readonly username: string
  /** The number of another datacenter. */
  readonly to: number
  /** A valid username for the former account. Ignored if an earlier run has renamed it. */
  readonly formerName: string
  /** Shows a line to the operator. */
  readonly report: (line: string) => Effect.Effect<void>
}

/** Followers between two lines of progress. */
const reportEvery = 1_000

const refuse = (message: string) => new Refused({ message })

/**
 * Finds the account to move, and its successor if a move is under way. After the rename, both names lead to that move.
 */
const find = Effect.fnUntraced(function*({ sql }: MoveContext, username: string) {
  const accounts = yield* AccountStore
  const named = yield* accounts.byUsername(username)
  const [begun] = yield* sql<Move & { username: string }>`
    SELECT former, successor, m.username FROM account_moves m JOIN accounts a ON a.id = m.former AND NOT a.remote
    WHERE NOT finished AND (lower(m.username) = lower(${username}) OR former = ${named?.id ?? 0n})`
  const account = begun === undefined ? named : (yield* accounts.byIds([begun.former]))[0]
  return account === undefined ? yield* refuse(`there is no account ${username}`) : { account, begun }
})

/** Every datacenter takes part in a move, and any of its runners may get a step. */
const requireUpgrade = Effect.gen(function*() {
  const { everywhere } = yield* (yield* FeatureLevelStore.make).read
  if (FeatureLevels.has(everywhere, "removalsInMoves")) return
  yield* refuse(
    `a process of ${
      FeatureLevels.releaseOf(everywhere)
    } still runs, and would lose the account's removals from groups: ` +
      "finish the upgrade in all datacenters first. `rookery status` names what is behind"
  )
})

const reserveName = Effect.fnUntraced(function*(context: MoveContext, { id, username }: AccountRow, name: string) {
  const deps = { topology: context, usernameReservations: yield* UsernameReservationStore.make }
  const key = usernameKey(name)
  const reservations = [{ key, account: id, datacenter: context.datacenters.own }]
  const isFormer = (yield* context.sql`SELECT FROM former_usernames WHERE username_key = ${key}`).length > 0
  if (key === usernameKey(username) || isFormer || !(yield* runStep(deps, "reserve", reservations)).has(id)) {
    return yield* refuse(`the name ${name} is taken: choose another one with --former-name`)
  }
  yield* runStep(deps, "confirm", reservations)
})

/** A move would take the unswept rows of the other half for those of people here. */
const refuseDuringSweep = (context: MoveContext, datacenter: number) =>
  refuse(
    `${
      nameOf(context, datacenter)
    } has been split: wait until \`rookery datacenters status\` there says that the sweep has ended`
  )

const askToPrepare = (context: MoveContext, datacenter: number, email: string | null) =>
  Effect.tap(
    DatacenterCalls.askWithLongTimeout(context, datacenter, MoveRequests.prepare, { email }),
    ({ isSweeping }) => isSweeping === true ? refuseDuringSweep(context, datacenter) : Effect.void
  )

/** Checks that a new move can succeed, and returns an id for the successor. Changes nothing. */
const prepare = Effect.fnUntraced(
  function*(context: MoveContext, { id, username }: AccountRow, email: string | null, to: number) {
    const { sql } = context
    if ((yield* sql`SELECT FROM account_moves WHERE former = ${id}`).length > 0) {
      return yield* refuse(`${username} is what an earlier move left behind, and cannot move`)
    }
    if ((yield* sql`SELECT FROM app_accounts WHERE account = ${id}`).length > 0) {
      return yield* refuse(`${username} belongs to an app, and all accounts of an app stay in its datacenter`)
    }
    if ((yield* sql`SELECT FROM groups WHERE account = ${id}`).length > 0) {
      return yield* refuse(`${username} is a group, and a group stays in its datacenter`)
    }
    const [owned] = yield* sql<{ name: string }>`
      SELECT a.username AS name FROM group_roles r JOIN accounts a ON a.id = r.group_id AND NOT a.gone
      WHERE r.account = ${id} AND r.role = 'owner' AND ${sql.literal(isMember("r.account", "r.group_id"))} LIMIT 1`
    if (owned !== undefined) {
      return yield* refuse(`${username} owns the group ${owned.name}, and roles cannot move: hand the group over first`)
    }
    const unpublished = yield* sql`
      SELECT FROM scheduled_posts WHERE account = ${id} AND (attempt_at IS NOT NULL OR review = 'pending') LIMIT 1`
    if (unpublished.length > 0) {
      return yield* refuse(
        `${username} has scheduled posts, which cannot move: wait until they are published or deleted. Held posts count too`
      )
    }
    if ((yield* SweepState.read(sql)) !== undefined) return yield* refuseDuringSweep(context, context.datacenters.own)
    for (const other of others(context)) if (other !== to) yield* askToPrepare(context, other, null)
    const answer = yield* askToPrepare(context, to, email)
    return answer.isEmailTaken
      ? yield* refuse(`another account in ${nameOf(context, to)} has the e-mail address of ${username}`)
      : answer.id
  }
)

/** The names that the account had before a rename go with the person too. */
const passUsernames = Effect.fnUntraced(function*(context: MoveContext, move: Move, current: string) {
  const { datacenters, sql } = context
  const former = yield* sql<{ username: string }>`SELECT username FROM former_usernames WHERE account = ${move.former}`
  for (const { username } of [{ username: current }, ...former]) {
    const decider = Datacenters.usernameOwnerOf(datacenters, usernameKey(username))
    yield* Accounts.passUsername.at(context, decider, { ...move, username })
  }
  yield* sql`UPDATE former_usernames SET account = ${move.successor} WHERE account = ${move.former}`
})

/** Gives the successor everything that it needs before the person may use it. */
const fill = Effect.fnUntraced(function*(context: MoveContext, move: Move, { report, to }: Options) {
  yield* Accounts.copyRestrictions(context.sql, move)
  yield* report("copying the profile, settings, blocks, lists and bookmarks")
  yield* OwnData.copy(context, move, to)
  for (const [datacenter, name] of context.datacenters.names.entries()) {
    yield* report(`updating the blocks, mutes and lists of people in ${name}`)
    yield* References.carryOver(context, move, datacenter)
  }
  yield* report("moving follows")
  yield* Follows.moveFollowees(context, move, to)
  const suspensions = yield* context.sql`
    SELECT FROM sanctions
    WHERE account = ${move.successor} AND kind = 'suspend' AND lifted_at IS NULL AND coalesce(ends_at > now(), true)`
  yield* Accounts.open.at(context, to, { ...move, isSuspended: suspensions.length > 0 })
})

/**
 * Moves an account of this datacenter, or continues an interrupted move. Returns the name of the former account, or
 * undefined if the account is in the other datacenter already.
 */
export const run = Effect.fnUntraced(function*(context: MoveContext, options: Options) {
  const { datacenters, sql } = context
  const { report, to } = options
  const { account, begun } = yield* find(context, options.username)
  const { username } = begun ?? account
  const owner = Datacenters.ownerOf(datacenters, begun?.successor ?? account.id)!
  if (account.remote) {
    return owner === to
      ? undefined
      : yield* refuse(`${username} belongs to ${nameOf(context, owner)}: run the command there`)
  }
  if (begun !== undefined && owner !== to) {
    return yield* refuse(`${username} is moving to ${nameOf(context, owner)}: finish that move first`)
  }
  if ((yield* sql`SELECT FROM account_removals WHERE account = ${account.id}`).length > 0) {
    const closed = yield* sql`SELECT FROM accounts WHERE id = ${begun?.successor ?? 0n} AND disabled_at IS NOT NULL`
    const remedy = closed.length === 0
      ? ""
      : `. If the person is to be deleted, also delete ${username} in ${nameOf(context, owner)}`
    return yield* refuse(`${account.username} is being deleted${remedy}`)
  }
  // A move that has begun must end, since it carries the suspension over.
  if (begun === undefined && account.disabledAt !== null) return yield* refuse(`${account.username} is suspended`)
  yield* requireUpgrade

  const email = (yield* (yield* AccountStore).credentials(account.username))?.email ?? null
  const move = { former: account.id, successor: begun?.successor ?? (yield* prepare(context, account, email, to)) }
  const isRenamed = account.username !== username
  const formerName = isRenamed ? account.username : options.formerName
  if (!isRenamed) yield* reserveName(context, account, formerName)
  // If two operators begin at once, the second fails here.
  if (begun === undefined) {
    yield* sql`INSERT INTO account_moves (former, successor, username) VALUES (${move.former}, ${move.successor}, ${username})`
  }

  yield* report(`creating the account in ${nameOf(context, to)}`)
  const { isOpen } = yield* Accounts.create.at(context, to, { ...move, username, email })
  yield* passUsernames(context, move, username)
  yield* Accounts.renameFormer(context, move, formerName)
  if (!isOpen) yield* fill(context, move, options)
  yield* Accounts.closeFormer(context, move, username)

  yield* report(`${username} can log in again; moving followers: ${account.followers}`)
  let moved = 0
  yield* Follows.moveFollowers(
    context,
    move,
    to,
    (count) => (moved += count) % reportEvery < count ? report(`  ${moved} of ${account.followers}`) : Effect.void
  )
  yield* sql`UPDATE account_moves SET finished = true WHERE former = ${move.former}`
  return formerName
})

/** Runs the steps that other datacenters ask for, until the scope closes. */
export const serve = Effect.fnUntraced(function*({ datacenters, links }: Linked) {
  const [sql, bus, ids, { shardOf }] = yield* Effect.all([SqlClient.SqlClient, Bus, IdSource, ShardDirectory.make])
  const context: MoveContext = {
    datacenters,
    links,
    sql,
    shardOf,
    announce: (message) => Invalidations.send(bus, message)
  }
  for (const step of [
    Accounts.create,
    Accounts.passUsername,
    Accounts.open,
    OwnData.receive,
    References.step,
    ...Follows.steps
  ]) yield* step.serve(context)
  yield* DatacenterCalls.answer(
    context,
    MoveRequests.prepare,
    Effect.fnUntraced(function*({ email }) {
      const isEmailTaken = email !== null && (yield* EmailSql.isTaken(sql, email))
      return { id: yield* ids.mintAccount, isEmailTaken, isSweeping: (yield* SweepState.read(sql)) !== undefined }
    })
  )
})
