/** Compares the answers of the graph with a model that tries everything. */
import { assert, describe, it } from "@effect/vitest"
import { facts } from "@rookery/domain/graph/FollowVisibility"
import { GraphStore } from "@rookery/store/graph/GraphStore"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Fiber, Latch } from "effect"
import { inject } from "vitest"
import * as FollowGraph from "../src/FollowGraph.ts"
import { bounds } from "../src/Suggestions.ts"
import * as Model from "./Model.ts"
import { samples } from "./SampleGraphs.ts"

const bytesMax = 4 * 1024 * 1024

const seedOf = (): number => inject("oracleSeed")

/** Walks some steps from an account, so that it is related to where the walk ends. */
const walk = (model: Model.Model, random: Seeded.Seeded, from: number): number => {
  let at = from
  for (let steps = 1 + random.int(3); steps > 0 && model.follows[at]!.size > 0; steps--) {
    at = random.pick([...model.follows[at]!])
  }
  return at
}

/** Draws questions. Half of them are about people who are related. */
const pairs = (model: Model.Model, random: Seeded.Seeded, count: number) => {
  const accounts = Model.accountsOf(model)
  return Array.from({ length: count }, () => {
    const one = random.pick(accounts)
    return {
      viewer: random.pick(accounts),
      one,
      other: random.chance(0.5) ? walk(model, random, one) : random.pick(accounts),
      hidden: new Set(Array.from({ length: random.int(4) }, () => random.pick(accounts)))
    }
  }).filter(({ one, other, viewer }) => one !== other && one !== viewer && other !== viewer)
}

/**
 * Compares common follows, familiar followers and chains for random people. Returns how many answers were not empty.
 */
const compare = (graph: FollowGraph.FollowGraph, model: Model.Model, random: Seeded.Seeded, questions: number) =>
  Effect.gen(function*() {
    let answers = 0
    for (const { hidden, one, other, viewer } of pairs(model, random, questions)) {
      const asker = { no: viewer, hidden }
      const knows = (follower: number, followee: number) => Model.isKnown(model, viewer, hidden, follower, followee)
      const accounts = Model.accountsOf(model)
      const what = `viewer ${viewer}, ${one} and ${other}, hidden ${[...hidden].join(" ")}`

      const [familiar] = yield* graph.familiar(asker, [one])
      assert.deepStrictEqual(
        [...familiar!],
        accounts.filter((no) => model.follows[viewer]!.has(no) && knows(no, one)),
        `familiar: ${what}`
      )
      const common = yield* graph.common(asker, one, other)
      assert.deepStrictEqual(
        [...common],
        accounts.filter((no) => knows(one, no) && knows(other, no)),
        `common: ${what}`
      )
      const chain = yield* graph.path(asker, one, other)
      assert.strictEqual(
        chain && chain.length - 1,
        Model.distance(model, viewer, hidden, one, other),
        `distance: ${what}`
      )
      if (chain !== undefined) {
        assert.deepStrictEqual([chain[0], chain.at(-1)], [one, other])
        for (let i = 1; i < chain.length; i++) {
          assert.isTrue(knows(chain[i - 1]!, chain[i]!), `chain ${chain.join(" ")}: ${what}`)
        }
      }
      answers += [familiar!.length > 0, common.length > 0, chain !== undefined].filter(Boolean).length
    }
    return answers
  })

/** The points of each person, without sampling. The weights are those of Suggestions.ts. */
const pointsOf = (model: Model.Model, viewer: number, hidden: ReadonlySet<number>): ReadonlyMap<number, number> => {
  const points = new Map<number, number>()
  const add = (no: number, more: number) => points.set(no, (points.get(no) ?? 0) + more)
  const isOpen = (no: number) =>
    (model.facts[no]! & (facts.suspended | facts.hidesFollows)) === 0 && !hidden.has(no) &&
    ((model.facts[no]! & facts.locked) === 0 || model.follows[viewer]!.has(no))
  for (const friend of [...model.follows[viewer]!].filter(isOpen)) {
    const followed = model.follows[friend]!
    for (const no of followed) add(no, 0.3 / Math.sqrt(followed.size + 1))
    const followers = Model.followersOf(model, friend)
    for (const similar of followers.filter((no) => no !== viewer && isOpen(no))) {
      for (const no of model.follows[similar]!) add(no, 1 / (followers.length + 3))
    }
  }
  return points
}

/** Whether lists of followers are so long that only a part of them gives points. The model knows no such limit. */
const isSampled = (model: Model.Model, viewer: number): boolean => {
  const friends = [...model.follows[viewer]!]
  return friends.some((friend) => Model.followersOf(model, friend).length > bounds.similar / friends.length)
}

/** Checks that the best people are suggested, in order, and that nobody else is. */
const compareSuggestions = (
  graph: FollowGraph.FollowGraph,
  model: Model.Model,
  random: Seeded.Seeded,
  questions: number
) =>
  Effect.gen(function*() {
    for (const { hidden, viewer } of pairs(model, random, questions)) {
      if (isSampled(model, viewer)) continue
      const found = yield* graph.suggest({ no: viewer, hidden }, [], 10)
      const points = pointsOf(model, viewer, hidden)
      const mayBe = (no: number) =>
        no !== viewer && !model.follows[viewer]!.has(no) && !hidden.has(no) &&
        (model.facts[no]! & (facts.discoverable | facts.suspended | facts.hidesFollows)) === facts.discoverable
      const best = [...points].filter(([no]) => mayBe(no)).map(([, sum]) => sum).sort((a, b) => b - a).slice(0, 10)
      const what = `suggestions for ${viewer}`
      assert.lengthOf(found, best.length, what)
      found.forEach(({ followedBy, no, reason }, i) => {
        assert.isTrue(mayBe(no), `${what}: ${no}`)
        assert.closeTo(points.get(no)!, best[i]!, 1e-9, what)
        const friends = [...model.follows[viewer]!].filter((friend) => Model.isKnown(model, viewer, hidden, friend, no))
          .sort((a, b) => a - b)
        assert.deepStrictEqual([...followedBy], friends, what)
        assert.strictEqual(reason, friends.length > 0 ? "friends" : "similar")
      })
    }
  })

describe("the follow graph equals the model", () => {
  it.effect("on random graphs, also after changes that the actors have missed", () =>
    Effect.gen(function*() {
      for (let round = 0; round < 6; round++) {
        const random = Seeded.make(seedOf() + round)
        const model = Model.generate(random, 120, 600)
        yield* Effect.scoped(Effect.gen(function*() {
          const graph = yield* FollowGraph.make(
            bytesMax,
            Model.actorsOf(model, Model.accountsOf(model).filter(() => random.chance(0.5)))
          )
          let answers = yield* compare(graph, model, random, 60)
          yield* compareSuggestions(graph, model, random, 40)
          for (let change = 0; change < 100; change++) {
            const [follower, followee] = [1 + random.int(120), 1 + random.int(120)]
            if (follower === followee) continue
            if (!model.follows[follower]!.delete(followee)) model.follows[follower]!.add(followee)
            for (const no of [follower, followee]) model.versions![no]!++
            graph.lists.drop([follower, followee])
          }
          answers += yield* compare(graph, model, random, 60)
          yield* compareSuggestions(graph, model, random, 40)
          assert.isAbove(answers, 30, "the questions are too easy")
        })).pipe(Effect.provide(Model.layerOf(model)))
      }
    }))

  for (const { edges, isThere, name } of samples) {
    it.effect.runIf(isThere)(`on ${name}`, () =>
      Effect.scoped(Effect.gen(function*() {
        const random = Seeded.make(seedOf())
        const model = Model.fromEdges(random, edges())
        const graph = yield* Effect.provide(FollowGraph.make(bytesMax), Model.layerOf(model))
        let answers = 0
        // In a sparse graph, most questions have no answer.
        for (let round = 0; round < 5 && answers <= 20; round++) answers += yield* compare(graph, model, random, 150)
        assert.isAbove(answers, 20, "the questions are too easy")
      })))
  }

  it.effect("a dismissed person is not suggested again", () =>
    Effect.scoped(Effect.gen(function*() {
      const model: Model.Model = {
        follows: [[], [2], [3, 4], [], []].map((list) => new Set(list)),
        facts: [0, 8, 8, 8, 8]
      }
      const graph = yield* Effect.provide(FollowGraph.make(bytesMax), Model.layerOf(model, new Map([[1, [3]]])))
      assert.deepStrictEqual((yield* graph.suggest({ no: 1, hidden: new Set() }, [], 10)).map(({ no }) => no), [4])
    })))

  it.effect("goes on looking for the most followed accounts when the question that began it has given up", () =>
    Effect.scoped(Effect.gen(function*() {
      const model: Model.Model = { follows: [new Set(), new Set(), new Set()], facts: [0, 8, 8] }
      const [started, finished] = [yield* Latch.make(), yield* Latch.make()]
      let searches = 0
      const popular = () =>
        Effect.gen(function*() {
          searches++
          yield* Effect.andThen(started.open, finished.await)
          return [{ no: 2, share: 1 }]
        })
      const store = { ...yield* Effect.provide(Effect.service(GraphStore), Model.layerOf(model)), popular }
      const graph = yield* Effect.provideService(FollowGraph.make(bytesMax), GraphStore, store)
      const suggest = graph.suggest({ no: 1, hidden: new Set() }, [], 10)
      const first = yield* Effect.forkChild(suggest)
      yield* Effect.all([started.await, Fiber.interrupt(first), finished.open])
      assert.deepStrictEqual([(yield* suggest).map(({ no }) => no), searches], [[2], 1])
    })))
})
