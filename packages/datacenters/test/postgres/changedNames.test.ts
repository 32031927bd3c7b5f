/** Tests how a datacenter finds a person of another one who has moved or was renamed. */
import { assert, it } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import * as ScheduledMentions from "@rookery/store/posts/scheduled/ScheduledMentions"
import * as Drafts from "@rookery/testkit/Drafts"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Destination from "../../src/http/Destination.ts"
import * as References from "../../src/moves/References.ts"
import type { MoveContext } from "../../src/moves/Step.ts"
import * as ApplyAccounts from "../../src/postgres/ApplyAccounts.ts"
import * as AdoptAccounts from "../../src/rejoin/AdoptAccounts.ts"
import { datacenter, idOf, topology } from "./GossipFixture.ts"

const [north, south, west] = [0, 1, 2]

const setUp = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const context = {
    datacenters: topology(west),
    sql,
    shardOf: () => 7,
    announce: () => Effect.void
  } as unknown as MoveContext
  /** Stands for a profile that arrives. */
  const name = (id: AccountId, username: string) =>
    Effect.andThen(
      ApplyAccounts.ensure(sql, context, [id]),
      sql`UPDATE accounts SET username = ${username}, username_key = ${username}, disabled_at = NULL WHERE id = ${id}`
    )
  return { accounts: yield* AccountStore, context, name, sql }
})

it.live("posts of a third datacenter follow a person who moves, and deletes their former accounts", () =>
  Effect.flatMap(datacenter(west), ({ run }) =>
    run(Effect.gen(function*() {
      const { accounts, context, name, sql } = yield* setUp
      const [first, second, third] = [north, south, north].map((at) => idOf(at) as AccountId)
      const move = (former: AccountId, successor: AccountId) =>
        References.step.at(context, west, { former, successor, table: "blocks", after: null })
      const remove = (id: AccountId) => sql`UPDATE accounts SET gone = true WHERE id = ${id}`
      const schedule = (key: string) =>
        ScheduledMentions.jsonOf(sql, Drafts.draft(`@${key} Psst`, { visibility: "direct", mentions: [key] }))
      const read = (json: string) =>
        Effect.map(
          ScheduledMentions.decoded(sql, [{ draft: JSON.parse(json) }]),
          ([{ draft }]) => [draft.text, ...draft.mentions!]
        )
      const shown = Effect.map(accounts.currentNames([first]), (names) => names.get(first))

      yield* name(first, "ann")
      const toAnn = yield* schedule("ann")
      yield* Effect.all([name(first, "ann_north"), move(first, second), move(first, second)])
      assert.deepStrictEqual(yield* read(toAnn), ["@ann_north Psst", "ann_north"], "before the new profile arrives")
      yield* Effect.andThen(name(second, "ann"), sql`UPDATE accounts SET disabled_at = now() WHERE id = ${second}`)
      assert.deepStrictEqual(yield* read(toAnn), ["@ann_north Psst", "ann_north"], "while the new account is filled")
      yield* name(second, "ann")
      assert.deepStrictEqual(yield* read(toAnn), ["@ann Psst", "ann"])
      assert.deepStrictEqual(yield* read(yield* schedule("ann_north")), ["@ann_north Psst", "ann_north"])
      assert.strictEqual(yield* shown, "ann_north")

      yield* remove(first)
      assert.strictEqual(yield* shown, "ann")
      yield* Effect.all([name(second, "ann_south"), move(second, third), name(third, "zoe"), remove(second)])
      assert.deepStrictEqual([yield* shown, yield* read(toAnn)], ["zoe", ["@zoe Psst", "zoe"]])
      yield* remove(third)
      assert.deepStrictEqual([yield* shown, yield* read(toAnn)], [null, ["ann Psst"]])
    }))))

it.live("a log-in with a former name goes to the datacenter of its account", () =>
  Effect.flatMap(datacenter(west), ({ run }) =>
    run(Effect.gen(function*() {
      const { accounts, context, name, sql } = yield* setUp
      const id = idOf(south) as AccountId
      yield* name(id, "zoe")
      yield* sql`INSERT INTO former_usernames (account, username, username_key, redirects) VALUES (${id}, 'ann', 'ann', false)`
      assert.strictEqual(yield* Destination.ofLogin({ accounts, topology: context, admit: Effect.void }, "Ann"), south)
    }))))

it.live("a rejoin ignores what a third datacenter has noted of a move", () =>
  Effect.flatMap(datacenter(west), ({ run }) =>
    run(Effect.gen(function*() {
      const { context, sql } = yield* setUp
      const [former, successor] = [idOf(west) as AccountId, idOf(south) as AccountId]
      yield* AdoptAccounts.ensure(sql, context, [former])
      const adopt = (username: string) => AdoptAccounts.moves(sql, [{ former, successor, username }])
      assert.deepStrictEqual([yield* adopt(""), yield* adopt("ann")], [[], [{ username: "ann" }]])
    }))))
