/** Implements the port `FollowsElsewhere` of the follow graph, and answers its requests. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type FollowsElsewhere, idsPerAnswer, popularLife } from "@rookery/graph/RemoteLists"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import { Array as Arrays, Cache, Effect, Exit, Schema } from "effect"
import { isOwn } from "../Datacenters.ts"
import { askAll, gather } from "../links/AskAll.ts"
import { answer, ask } from "../links/DatacenterCalls.ts"
import { Account, runnerRead } from "../messages/JsonMessage.ts"
import * as Topology from "../Topology.ts"

const Accounts = Schema.Array(Account)
const Limit = Schema.Int.check(Schema.isBetween({ minimum: 1, maximum: idsPerAnswer }))
const lists = Schema.Array(Schema.Struct({ id: Account, people: Accounts }))

const questions = {
  lists: runnerRead(
    "follow-lists",
    { list: Schema.Literals(["followees", "followers"]), accounts: Accounts, limit: Limit },
    { lists }
  ),
  familiar: runnerRead("familiar-followers", { viewer: Account, accounts: Accounts }, { lists }),
  popular: runnerRead(
    "most-followed",
    { limit: Limit },
    { follows: Schema.Finite, accounts: Schema.Array(Schema.Struct({ id: Account, followers: Schema.Finite })) }
  )
}

/** A question to the graph may need several of these in a row. */
const millis = 1_000

export const make = (topology: Topology.Linked): FollowsElsewhere => {
  const isRemote = (id: AccountId): boolean => !isOwn(topology.datacenters, id)
  return {
    lists: Effect.fnUntraced(function*(list, ids, limit) {
      const byOwner = Map.groupBy(ids, (id) => Topology.remoteOwnerOf(topology, id))
      const ofPart = (owner: number, accounts: ReadonlyArray<AccountId>) =>
        Effect.map(ask(topology, owner, questions.lists, { list, accounts, limit }, millis), (found) => found.lists)
      const ofOwner = (owner: number) => {
        const parts = Arrays.chunksOf(byOwner.get(owner)!, Math.floor(idsPerAnswer / limit))
        return Effect.map(Effect.forEach(parts, (part) => ofPart(owner, part), { concurrency: 4 }), Arrays.flatten)
      }
      const among = [...byOwner.keys()].filter((owner) => owner !== undefined)
      const { answers } = yield* gather(topology, ofOwner, { among, millis })
      return answers.flatMap((one) => one.answer).map(({ id, people }) => ({ id, people: people.filter(isRemote) }))
    }),
    familiar: (viewer, accounts) =>
      Effect.map(
        askAll(topology, questions.familiar, { viewer, accounts }, { millis }),
        ({ answers, missing }) => ({ lists: answers.flatMap((one) => one.answer.lists), isWhole: missing.length === 0 })
      ),
    popular: (limit) =>
      Effect.map(
        askAll(topology, questions.popular, { limit }, { millis }),
        ({ answers, missing }) => missing.length > 0 ? undefined : answers.map((one) => one.answer)
      )
  }
}

/** Answers other datacenters until the scope closes. */
export const serve = Effect.fnUntraced(function*(topology: Topology.Linked, store: GraphStore["Service"]) {
  yield* answer(
    topology,
    questions.lists,
    ({ accounts, limit, list }) => Effect.all({ lists: store.ownLists(list, accounts, limit) })
  )
  yield* answer(
    topology,
    questions.familiar,
    ({ accounts, viewer }) =>
      Effect.all({
        lists: store.ownFamiliar(viewer, accounts, Math.floor(idsPerAnswer / Math.max(1, accounts.length)))
      })
  )
  // The query reads all accounts. A short result means a small server, where the query is cheap and needs no cache.
  const popular = yield* Cache.makeWith(store.ownPopular, {
    capacity: 4,
    timeToLive: (exit, limit) => Exit.isSuccess(exit) && exit.value.accounts.length >= limit ? popularLife.full : 0
  })
  yield* answer(topology, questions.popular, ({ limit }) => Cache.get(popular, limit))
})
