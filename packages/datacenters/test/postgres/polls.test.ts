import { assert, describe, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusMemory from "@rookery/bus/memory/BusMemory"
import type { PostId } from "@rookery/domain/ids/Ids"
import { kinds } from "@rookery/domain/notifications/Notification"
import type { PollDraft } from "@rookery/domain/polls/Poll"
import { type AccountRow, AccountStore } from "@rookery/store/accounts/AccountStore"
import * as WriteFence from "@rookery/store/cluster/WriteFence"
import { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { PollStore } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Context, Effect, Layer, type Scope } from "effect"
import { SqlClient } from "effect/sql"
import { defaults, type GossipContext } from "../../src/gossip/GossipContext.ts"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import { Links } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import type { RemotePostCache } from "../../src/posts/RemotePostCache.ts"
import * as Votes from "../../src/posts/Votes.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, makeDatacenters, post, replicateAll, takeOutgoing, topology } = GossipFixture

const draft: PollDraft = { options: ["red", "green"], multiple: false, hideTotals: false, seconds: 3_600 }

const pollAt = ({ run }: GossipFixture.Datacenter, id: PostId) =>
  run(Effect.map(Effect.flatMap(PostStore, (posts) => posts.byIds([id])), ([found]) => found?.poll))

const choicesAt = ({ run }: GossipFixture.Datacenter, who: AccountRow, id: PostId) =>
  run(
    Effect.map(
      Effect.flatMap(PollStore, (polls) => polls.votes([{ account: who.id, postId: id }])),
      ([vote]) => vote?.choices
    )
  )

/** Answers votes in one datacenter, and returns how another one sends them there. */
const linked = (
  [north, south]: ReadonlyArray<GossipFixture.Datacenter>
): Effect.Effect<LinksMemory.Network & { readonly context: GossipContext }, unknown, Scope.Scope> =>
  Effect.gen(function*() {
    const network = LinksMemory.make(["north", "south", "west"])
    const contextOf = ({ number, run }: GossipFixture.Datacenter) =>
      Effect.gen(function*() {
        const datacenters = topology(number)
        const links = Context.get(yield* Layer.build(Layer.fresh(network.layer(datacenters.names[number]!))), Links)
        const context: GossipContext = {
          datacenters,
          links,
          gossip: yield* run(GossipStore),
          copies: undefined as unknown as RemotePostCache["Service"],
          settings: defaults
        }
        return context
      })
    const bus = Context.get(yield* Layer.build(BusMemory.layer), Bus)
    yield* Votes.answer(yield* contextOf(north!), yield* north!.run(PollStore), bus)
    return { ...network, context: yield* contextOf(south!) }
  })

describe("a poll of another datacenter", () => {
  it.live("is counted by its owner, has the same totals everywhere, and notifies voters in their own datacenter", () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(3)
      const [north, south, west] = all as [GossipFixture.Datacenter, GossipFixture.Datacenter, GossipFixture.Datacenter]
      const [ann, bob, cat, dan] = [
        yield* account(north, "ann"),
        yield* account(south, "bob"),
        yield* account(south, "cat"),
        yield* account(north, "dan")
      ]
      const { id } = yield* post(north, ann, { poll: draft })
      yield* replicateAll(all)
      const { context, cut, heal } = yield* linked(all)
      const vote = (...votes: ReadonlyArray<readonly [AccountRow, number]>) =>
        Votes.send(
          context,
          north.number,
          votes.map(([{ id: voter }, choices]) => ({ account: voter, postId: id, choices }))
        )
      const totals = Effect.forEach(all, (at) => Effect.map(pollAt(at, id), (poll) => [poll?.votes, poll?.voters]))
      assert.deepStrictEqual(yield* totals, all.map(() => [[0, 0], 0]))

      assert.deepStrictEqual(yield* vote([bob, 2], [cat, 1], [bob, 1], [cat, 4]), [
        "Counted",
        "Counted",
        "Voted",
        "NoChoice"
      ])
      assert.deepStrictEqual(
        (yield* totals).slice(0, 2),
        [[[1, 1], 2], [[1, 1], 2]],
        "the voter's datacenter knows the new totals at once"
      )
      assert.deepStrictEqual([yield* choicesAt(north, bob, id), yield* choicesAt(south, bob, id)], [2, 2])
      yield* north.run(Effect.flatMap(PollStore, (polls) => polls.vote([{ account: dan.id, postId: id, choices: 2 }])))
      yield* replicateAll(all)
      assert.deepStrictEqual(yield* totals, all.map(() => [[1, 2], 3]))
      assert.deepStrictEqual(yield* takeOutgoing(north), [], "votes that are replicated are not sent again")

      // The answer to a vote was lost. A repeated vote gets it; after that, the person has voted.
      const loseAnswer = south.run(
        Effect.flatMap(SqlClient.SqlClient, (sql) => sql`DELETE FROM poll_votes WHERE account = ${bob.id}`)
      )
      yield* loseAnswer
      assert.deepStrictEqual([yield* vote([bob, 2]), yield* vote([bob, 2])], [["Counted"], ["Voted"]])
      // A vote without choices gets it too, and counts nothing.
      yield* loseAnswer
      assert.deepStrictEqual([yield* vote([bob, 0]), yield* choicesAt(south, bob, id)], [["NoChoice"], 2])
      assert.deepStrictEqual(yield* totals, all.map(() => [[1, 2], 3]))
      const foreign = yield* Effect.exit(vote([dan, 1]))
      assert.strictEqual(foreign._tag, "Failure", "a datacenter votes only for its own people")
      cut("south", "north")
      assert.strictEqual((yield* Effect.exit(vote([bob, 1])))._tag, "Failure")
      heal("south", "north")

      for (const { run } of all) {
        yield* run(
          Effect.flatMap(SqlClient.SqlClient, (sql) => sql`UPDATE polls SET expires_at = now() WHERE post_id = ${id}`)
        )
      }
      const hears = ({ run }: GossipFixture.Datacenter, { id: who }: AccountRow) =>
        run(Effect.gen(function*() {
          yield* Effect.repeat((yield* PollStore).notifyEnded, { while: (count) => count > 0 })
          const rows = yield* (yield* NotificationStore).page(
            who,
            { kinds, from: undefined, includeFiltered: false },
            { before: undefined, after: undefined, limit: 9 }
          )
          return rows.map((row) => `${row.kind} ${row.object}`)
        }))
      const ended = [`poll ${id}`]
      assert.deepStrictEqual(
        [yield* hears(north, ann), yield* hears(north, dan), yield* hears(south, bob), yield* hears(south, cat)],
        [ended, ended, ended, ended]
      )
      const [row] = yield* west.run(
        Effect.flatMap(SqlClient.SqlClient, (sql) => sql<{ n: bigint }>`SELECT count(*) AS n FROM notifications`)
      )
      assert.strictEqual(row!.n, 0n)
    })))

  it.live("counts no vote that a woken runner of either datacenter passes on after a reset (I11)", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = yield* makeDatacenters(2)
      const ann = yield* account(north, "ann")
      const bob = yield* account(south, "bob")
      const { id, version } = yield* post(north, ann, { poll: draft })
      yield* replicateAll([north, south])
      const { context } = yield* linked([north, south])
      const requests = []
      const ask = (...request) => {
        requests.push(request)
        return context.links.ask(...request)
      }
      const recording = { ...context, links: { ...context.links, ask } }
      const vote = (ticket) =>
        Votes.send(recording, north.number, [{ account: bob.id, postId: id, choices: 1, ticket }])
      yield* south.run(SqlClient.SqlClient.use((sql) => WriteFence.revoke(sql, [1n])))
      assert.deepStrictEqual(yield* vote(2n), ["Counted"])
      const poll = { ...draft, options: ["yes", "no"] }
      const reset = { text: "new", spoiler: "", sensitive: false, language: null, poll }
      yield* north.run(PostStore.use((posts) => posts.edit(id, version, reset)))

      yield* context.links.ask(...requests[0])
      assert.isUndefined(yield* choicesAt(north, bob, id), "the owner's runner wakes")
      assert.isTrue(yield* Effect.isFailure(vote(1n)))
      assert.isUndefined(yield* choicesAt(north, bob, id), "the voter's runner wakes")
      assert.deepStrictEqual(yield* vote(3n), ["Counted"], "a new vote does not wait for the reset's replication")
    })))

  it.live("changes with the edits of its author, and loses the votes of people whom another datacenter deletes", () =>
    Effect.scoped(Effect.gen(function*() {
      const all = yield* makeDatacenters(2)
      const [north, south] = all as [GossipFixture.Datacenter, GossipFixture.Datacenter]
      const [ann, bob] = [yield* account(north, "ann"), yield* account(south, "bob")]
      const { id, version } = yield* post(north, ann, { poll: draft })
      yield* replicateAll(all)
      const { context } = yield* linked(all)
      const vote = Votes.send(context, north.number, [{ account: bob.id, postId: id, choices: 1 }])
      yield* vote
      const edit = (from: number, poll: PollDraft | null) =>
        north.run(
          Effect.flatMap(
            PostStore,
            (posts) => posts.edit(id, from, { text: "new", spoiler: "", sensitive: false, language: null, poll })
          )
        )
      yield* edit(version, { ...draft, options: ["yes", "no", "maybe"] })
      yield* replicateAll(all)
      assert.deepInclude(yield* pollAt(south, id), { options: ["yes", "no", "maybe"], votes: [0, 0, 0], voters: 0 })
      assert.isUndefined(yield* choicesAt(south, bob, id))
      assert.deepStrictEqual(yield* vote, ["Counted"])
      yield* south.run(Effect.flatMap(AccountStore, (accounts) => accounts.remove(bob.id)))
      yield* replicateAll(all)
      for (const at of all) assert.deepInclude(yield* pollAt(at, id), { votes: [0, 0, 0], voters: 0 })
      yield* edit(version + 1, null)
      yield* replicateAll(all)
      assert.isUndefined(yield* pollAt(south, id))
    })))
})
