/** Implements the port `Site` of fronts, and answers its requests. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { DatacenterUnreachable, type Registry, type Site } from "@rookery/front/features/auth/Registry"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { ask } from "../links/DatacenterCalls.ts"
import * as SiteRequests from "../messages/requests/SiteRequests.ts"
import * as Addresses from "./Addresses.ts"
import { answerCells } from "./CellCalls.ts"
import * as Placement from "./Placement.ts"

/** The other cell asks a third one for the username, and a fourth for the address. */
const createMillis = 10_000

const notOwn = Effect.fail("the account does not belong to this datacenter")

/** Answers until the scope closes. `createAccount` creates an account of this cell. */
export const make = Effect.fnUntraced(function*(topology: Placement.Limited, createAccount: Registry["createAccount"]) {
  const { datacenters } = topology
  const deps = yield* Addresses.makeDeps(topology)
  const { shardOf } = yield* ShardDirectory.make
  const ownerOf = (account: AccountId): number => Datacenters.ownerOf(datacenters, account)!
  const isHere = (account: AccountId): boolean => Datacenters.isOwn(datacenters, account)
  yield* Addresses.serve(deps)
  yield* answerCells(
    topology,
    SiteRequests.create,
    Effect.fnUntraced(function*(account) {
      if (!isHere(account.id)) return yield* notOwn
      const result = yield* createAccount({ ...account, shard: shardOf(String(account.id)) }).pipe(
        Effect.map((made) => typeof made === "string" ? made : "created" as const),
        Effect.catchTag("DatacenterUnreachable", ({ datacenter, reason }) => Effect.succeed({ datacenter, reason }))
      )
      return { result }
    })
  )
  const site: Site = {
    isHere,
    place: yield* Placement.make(topology, deps.store),
    create: (account) =>
      Effect.flatMap(
        Effect.mapError(
          ask(topology, ownerOf(account.id), SiteRequests.create, account, createMillis),
          ({ datacenter, reason }) => new DatacenterUnreachable({ datacenter, reason, mayHaveCreated: true })
        ),
        ({ result }) =>
          typeof result === "string" ? Effect.succeed(result) : Effect.fail(new DatacenterUnreachable(result))
      ),
    welcome: (welcome) =>
      Effect.map(
        ask(topology, ownerOf(welcome.account), SiteRequests.welcome, welcome, createMillis),
        ({ secret }) => secret
      ),
    onWelcome: (handle) =>
      Effect.orDie(answerCells(
        topology,
        SiteRequests.welcome,
        Effect.fnUntraced(function*(welcome) {
          return isHere(welcome.account) ? { secret: yield* handle(welcome) } : yield* notOwn
        })
      )),
    hasAddressElsewhere: (email) => Addresses.isElsewhere(deps, email),
    claimAddress: (email, write) => Addresses.claim(deps, email, write)
  }
  return site
})
