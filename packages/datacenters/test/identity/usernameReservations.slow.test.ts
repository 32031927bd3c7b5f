/** Tests that a username has one owner in three datacenters, also after crashes and network failures. */
import { assert, describe, inject, it } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { AccountStore, type NewAccount } from "@rookery/store/accounts/AccountStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Exit, Layer } from "effect"
import * as Datacenters from "../../src/Datacenters.ts"
import * as UsernameReservations from "../../src/identity/UsernameReservations.ts"
import * as UsernameReservationStore from "../../src/identity/UsernameReservationStore.ts"
import { Links } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"

const names = ["east", "west", "south"]
const blocks = names.map((name, i) => ({ name, machines: { first: 10 * i, last: 10 * i + 9 } }))

let sequence = 0

/** Returns a new account of this datacenter, by its number. */
const personOf = (owner: number, username: string, email: string | null = null): NewAccount => ({
  id: Snowflake.make(Date.now(), 10 * owner, ++sequence) as AccountId,
  shard: 1,
  username,
  email,
  passwordHash: null,
  admin: false
})

/** Returns a new name that this datacenter decides about. */
const nameAt = (owner: number): string => {
  const datacenters = Datacenters.make(blocks, "east")
  for (;;) {
    const name = `name_${++sequence}`
    if (Datacenters.usernameOwnerOf(datacenters, name) === owner) return name
  }
}

const datacenter = (links: LinksMemory.Network, own: string) =>
  Effect.gen(function*() {
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const context = yield* Layer.build(Layer.merge(TestCluster.stores(databaseUrl, own), links.layer(own)))
    const topology = { datacenters: Datacenters.make(blocks, own), links: Context.get(context, Links) }
    const usernameReservations = yield* Effect.provideContext(UsernameReservationStore.make, context)
    const deps = { usernameReservations, accounts: Context.get(context, AccountStore), topology }
    yield* UsernameReservations.serve(deps)
    return deps
  })

type Datacenter = Effect.Success<ReturnType<typeof datacenter>>

const withThree = <E>(use: (three: ReadonlyArray<Datacenter>, links: LinksMemory.Network) => Effect.Effect<void, E>) =>
  Effect.scoped(Effect.gen(function*() {
    const links = LinksMemory.make(names)
    yield* use(yield* Effect.forEach(names, (own) => datacenter(links, own)), links)
  }))

const cut = (links: LinksMemory.Network, one: string, other: string) => {
  links.cut(one, other)
  links.cut(other, one)
}

const outcome = (made: unknown): string => typeof made === "string" ? made : "made"

/** Leaves a reservation as after a crash of the account's datacenter, before or after it created the account. */
const leaveReserved = (creator: Datacenter, owner: Datacenter, person: NewAccount, isCreated: boolean) =>
  Effect.gen(function*() {
    const [key] = yield* creator.usernameReservations.beginCreation([person])
    yield* owner.usernameReservations.reserve([{
      key: key!,
      account: person.id,
      datacenter: creator.topology.datacenters.own
    }], -1_000)
    if (isCreated) yield* creator.usernameReservations.create(person)
  })

describe("a username in three datacenters", () => {
  it.live(
    "goes to one of two people who request it at the same time, whichever datacenter decides",
    () =>
      withThree((three) =>
        Effect.gen(function*() {
          for (const owner of [0, 1, 2]) {
            const name = nameAt(owner)
            const [east, west] = yield* Effect.all(
              [
                UsernameReservations.createAccount(three[0]!, personOf(0, name)),
                UsernameReservations.createAccount(three[1]!, personOf(1, name.toUpperCase()))
              ],
              { concurrency: "unbounded" }
            )
            assert.deepStrictEqual(
              [outcome(east), outcome(west)].sort(),
              ["made", "username"],
              `decided by ${names[owner]}`
            )
            assert.strictEqual(
              outcome(yield* UsernameReservations.createAccount(three[2]!, personOf(2, name))),
              "username"
            )
          }
        })
      ),
    120_000
  )

  it.live(
    "stays with an account that was created but not confirmed, and becomes free if the account was not created",
    () =>
      withThree((three) =>
        Effect.gen(function*() {
          const [east, west, south] = three as [Datacenter, Datacenter, Datacenter]
          const [created, crashed] = [nameAt(0), nameAt(0)]
          yield* leaveReserved(west, east, personOf(1, created), true)
          assert.strictEqual(
            outcome(yield* UsernameReservations.createAccount(south, personOf(2, created))),
            "username"
          )
          const lost = personOf(1, crashed)
          yield* leaveReserved(west, east, lost, false)
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, crashed))), "made")
          assert.strictEqual(
            yield* west.usernameReservations.create(lost),
            "Abandoned",
            "a process that was frozen does not create it later"
          )
          assert.isUndefined(yield* west.accounts.byUsername(crashed))
        })
      ),
    120_000
  )

  it.live(
    "stays reserved while the account's datacenter is unreachable and has not confirmed it",
    () =>
      withThree((three, links) =>
        Effect.gen(function*() {
          const [east, west, south] = three as [Datacenter, Datacenter, Datacenter]
          const name = nameAt(0)
          yield* leaveReserved(west, east, personOf(1, name), false)
          cut(links, "east", "west")
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, name))), "username")
          links.heal("east", "west")
          links.heal("west", "east")
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, name))), "made")
        })
      ),
    120_000
  )

  it.live(
    "is not available while the datacenter that decides about it is unreachable, but others are",
    () =>
      withThree((three, links) =>
        Effect.gen(function*() {
          const west = three[1]!
          const [blocked, available] = [nameAt(0), nameAt(2)]
          cut(links, "east", "west")
          const exit = yield* Effect.exit(UsernameReservations.createAccount(west, personOf(1, blocked)))
          assert.isTrue(Exit.isFailure(exit) && Exit.findErrorOption(exit)._tag === "Some")
          assert.isUndefined(yield* west.accounts.byUsername(blocked))
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(west, personOf(1, available))), "made")
          links.heal("east", "west")
          links.heal("west", "east")
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(west, personOf(1, blocked))), "made")
        })
      ),
    120_000
  )

  it.live(
    "is free again if its account could not be created, but stays taken after a deletion until an operator frees it",
    () =>
      withThree((three) =>
        Effect.gen(function*() {
          const [, west, south] = three as [Datacenter, Datacenter, Datacenter]
          const [first, second] = [nameAt(0), nameAt(0)]
          const created = yield* UsernameReservations.createAccount(west, personOf(1, first, "same@example.org"))
          assert.strictEqual(outcome(created), "made")
          assert.strictEqual(
            outcome(yield* UsernameReservations.createAccount(west, personOf(1, second, "same@example.org"))),
            "email"
          )
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, second))), "made")
          if (typeof created === "string") return
          yield* west.accounts.remove(created.id)
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, first))), "username")
          assert.isTrue(yield* west.accounts.freeUsername(first))
          assert.strictEqual(outcome(yield* UsernameReservations.createAccount(south, personOf(2, first))), "made")
        })
      ),
    120_000
  )

  it.live("cannot be reserved for an account of another datacenter", () =>
    withThree((three) =>
      Effect.gen(function*() {
        const west = three[1]!
        const exit = yield* Effect.exit(UsernameReservations.createAccount(west, personOf(2, nameAt(0))))
        assert.isTrue(Exit.isFailure(exit))
      })
    ), 120_000)
})
