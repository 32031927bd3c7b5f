import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Effect, Schema } from "effect"
import * as Datacenters from "../../src/Datacenters.ts"
import { askAll, find, whole } from "../../src/links/AskAll.ts"
import { answer, ask } from "../../src/links/DatacenterCalls.ts"
import { Links } from "../../src/links/DatacenterLinks.ts"
import * as FrontScatterGather from "../../src/links/FrontScatterGather.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import { kind } from "../../src/messages/JsonMessage.ts"

const names = ["own", "healthy", "hanging", "cut", "earlier"]
const entries = names.map((name, i) => ({ name, machines: { first: i, last: i }, site: i < 2 ? "main" : undefined }))
const greeting = kind("greeting", {}, { text: Schema.String })

const start = Effect.gen(function*() {
  const network = LinksMemory.make(names)
  const all = yield* Effect.forEach(names, (name) =>
    Effect.map(
      Effect.provide(Links, network.layer(name)),
      (links) => ({ links, datacenters: Datacenters.make(entries, name) })
    ))
  yield* answer(all[1], greeting, () => Effect.succeed({ text: "hello" }))
  yield* answer(all[2], greeting, () => Effect.never)
  network.cut("own", "cut")
  return all
})

it.live("a failed answer names its innermost cause", () =>
  Effect.gen(function*() {
    const all = yield* start
    yield* answer(all[4], greeting, () => Effect.fail(new Error("Query failed", { cause: new Error("timeout") })))
    assert.include((yield* Effect.flip(ask(all[0], 4, greeting, {}))).reason, "Query failed: timeout")
  }))

describe("asking all datacenters", () => {
  it.live("gives the answers that come in time, and says who is missing and why", () =>
    Effect.gen(function*() {
      const [own] = yield* start
      const gathered = yield* askAll(own, greeting, {}, { millis: 300 })
      assert.deepStrictEqual(gathered.answers, [{ datacenter: 1, answer: { text: "hello" } }])
      assert.deepStrictEqual(
        gathered.missing.map(({ datacenter, error }) => [datacenter, error.datacenter, error.reason]),
        [[2, "hanging", "timeout"], [3, "cut", "down"], [4, "earlier", "nobody"]]
      )
      assert.strictEqual((yield* Effect.flip(whole(gathered))).datacenter, "hanging")
      assert.strictEqual((yield* find(gathered, () => true))?.datacenter, 1)
      assert.strictEqual((yield* Effect.flip(find(gathered, () => false))).datacenter, "hanging")
      assert.isUndefined(yield* find(yield* askAll(own, greeting, {}, { among: [1] }), () => false))
    }))

  it.live("lets a feature ask everybody, its site or an owner, with ids in both directions", () =>
    Effect.gen(function*() {
      const all = yield* start
      const question = { name: "echo", request: AccountId, answer: Schema.Array(AccountId) }
      const [own] = yield* Effect.forEach(
        all.slice(0, 3),
        (one) => FrontScatterGather.make(one).share(question, (id) => Effect.succeed([id]))
      )
      const [here, , there] = names.map((_, machine) => AccountId.make(Snowflake.make(Date.now(), machine, 0)))
      const who = ({ answers, missing }) => [answers, missing].map((list) => list.map((one) => one.datacenter))
      assert.deepStrictEqual(who(yield* own.all(here)), [[1, 2], [3, 4]])
      assert.deepStrictEqual(who(yield* own.all(here, "site")), [[1], []])
      assert.deepStrictEqual(who(yield* own.owner(here, here)), [[], []])
      assert.deepStrictEqual((yield* own.owner(there, here)).answers, [{ datacenter: 2, answer: [here] }])
    }))
})
