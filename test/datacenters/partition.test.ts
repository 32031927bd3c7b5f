/** Tests datacenters while the links between them are cut, and after the links are restored. */
import { assert, describe, it } from "@effect/vitest"
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Settings } from "@rookery/entities/Settings"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, References } from "effect"
import { inject } from "vitest"
import { cutLink, follow, healLink, homeOf, publish, remove, until, waitForPost } from "./inProcess/Actions.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Scenario from "./inProcess/Scenario.ts"
import { agreement, isQuiet } from "./inProcess/Verify.ts"

const limitMillis = 180_000
const agreeMillis = 60_000

const scene = (people: number, settings: Partial<Settings> = {}, clocks: ReadonlyArray<number> = []) =>
  Effect.gen(function*() {
    const deployment = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed: 1,
      datacenters: 3,
      duplicateShare: 0.5,
      delayMillisMax: 30,
      settings,
      clocks
    })
    const scenario = yield* Scenario.make(deployment, people)
    yield* agreement(scenario, agreeMillis)
    return {
      deployment,
      scenario,
      people: scenario.people,
      at: deployment.all as [Deployment.Datacenter, Deployment.Datacenter, Deployment.Datacenter]
    }
  })

const quietly = Effect.provideService(References.MinimumLogLevel, "Error")

const isHere = (at: Deployment.Datacenter, id: PostId) =>
  at.run(Effect.map(Effect.flatMap(PostStore, (posts) => posts.byIds([id])), (found) => found.length === 1))

const statuses = (at: Deployment.Datacenter, { id }: Scenario.Person) =>
  at.run(Effect.map(Effect.flatMap(AccountStore, (accounts) => accounts.byIds([id])), ([row]) => row?.statuses))

describe("datacenters with cut links", () => {
  it.live(
    "never show a deleted post again, even after late announcements, reposts, a lost stream or a restart",
    () =>
      Effect.gen(function*() {
        const { at: [east, west, south], people: [ann, bob, cat], deployment, scenario } = yield* scene(3)
        yield* Effect.forEach([bob!, cat!], (reader) => follow(reader, ann!))
        yield* Effect.forEach([ann!, bob!], (author) => follow(cat!, author))
        yield* agreement(scenario, agreeMillis)
        const known = yield* publish(ann!, "known everywhere")
        yield* Effect.forEach([bob!, cat!], (reader) => waitForPost(reader, known.id))
        cutLink(deployment, east, west)
        const late = yield* publish(ann!, "known in the south alone")
        yield* waitForPost(cat!, late.id)
        const repost = yield* publish(cat!, "reposted", late.id)
        yield* remove(ann!, known.id)
        yield* remove(ann!, late.id)
        // Datacenters without the deletion still show the post, and people can repost it.
        assert.include(yield* homeOf(bob!), known.id)
        const shared = yield* publish(bob!, "shared", known.id)
        yield* deployment.network.wipe(east.name)
        healLink(deployment, east, west)
        yield* agreement(scenario, agreeMillis)
        const gone: ReadonlyArray<PostId> = [known.id, late.id, repost.id, shared.id]
        for (const at of [east, west, south]) {
          for (const id of [known.id, late.id]) assert.isFalse(yield* isHere(at, id), `${id} in ${at.name}`)
        }
        // The reposts are deleted too, and no counter includes them.
        for (const at of [east, west, south]) {
          for (const author of [bob!, cat!]) {
            yield* until(
              "reposts were deleted with the original",
              Effect.map(statuses(at, author), (count) => count === 0)
            )
          }
        }
        yield* west.stop
        yield* west.start
        const last = yield* publish(ann!, "the last")
        for (const reader of [bob!, cat!]) {
          yield* waitForPost(reader, last.id)
          for (const id of yield* homeOf(reader)) assert.notInclude(gone, id)
        }
      }).pipe(Effect.scoped, quietly),
    limitMillis
  )

  it.live("show each post once if an author's fan-out mode changes in only one of them", () =>
    Effect.gen(function*() {
      const readers = 18
      const { at: [east, west], people, deployment, scenario } = yield* scene(readers + 3, {
        threshold: { promoteAt: 4, demoteShare: 0.7 }
      })
      const star = people[0]!
      const fans = people.slice(3).filter(({ datacenter }) => datacenter !== east)
      const [westFans, southFans] = [
        fans.filter(({ datacenter }) => datacenter === west),
        fans.filter(({ datacenter }) => datacenter !== west)
      ]
      yield* Effect.forEach([westFans[0]!, westFans[1]!, southFans[0]!], (fan) => follow(fan, star))
      const first = yield* publish(star, "before")
      yield* waitForPost(westFans[0]!, first.id)
      cutLink(deployment, east, west)
      // The author changes to pull mode in the west. The other datacenters do not know these followers yet.
      yield* Effect.forEach(westFans, (fan) => follow(fan, star), { concurrency: 4 })
      const modeThere = Effect.map(west.running()!.client.describe(star.id), ({ mode }) => mode.mode)
      yield* until("the author is pulled in the west", Effect.map(modeThere, (mode) => mode === "pull"))
      const meanwhile = yield* Effect.forEach([1, 2, 3], (n) => publish(star, `meanwhile ${n}`))
      healLink(deployment, east, west)
      const after = yield* publish(star, "after")
      yield* agreement(scenario, agreeMillis)
      const expected = [after, ...meanwhile.toReversed(), first].map((post) => post.id)
      for (const fan of westFans) {
        yield* waitForPost(fan, after.id)
        assert.deepStrictEqual(yield* homeOf(fan), expected)
      }
      const modes = yield* Effect.forEach(
        [east, west],
        (at) => Effect.map(at.running()!.client.describe(star.id), ({ mode }) => mode.mode)
      )
      assert.deepStrictEqual(modes, ["push", "pull"])
      // The followers leave again while the link is cut.
      cutLink(deployment, east, west)
      yield* Effect.forEach(westFans.slice(1), (fan) => follow(fan, star, false), { concurrency: 4 })
      yield* until("the author is pushed in the west", Effect.map(modeThere, (mode) => mode === "push"))
      const later = yield* publish(star, "later")
      healLink(deployment, east, west)
      yield* waitForPost(westFans[0]!, later.id)
      assert.deepStrictEqual(yield* homeOf(westFans[0]!), [later.id, ...expected])
      yield* agreement(scenario, agreeMillis)
    }).pipe(Effect.scoped, quietly), limitMillis)

  it.live("find lost messages, even if a clock is ten minutes ahead or behind", () =>
    Effect.gen(function*() {
      const { at: [east, west, south], people, deployment, scenario } = yield* scene(3, {}, [0, 600_000, -600_000])
      const [ann, bob, cat] = people as [Scenario.Person, Scenario.Person, Scenario.Person]
      yield* Effect.forEach([bob, cat], (author) => follow(ann, author))
      yield* agreement(scenario, agreeMillis)
      for (const other of [west, south]) cutLink(deployment, east, other)
      const posts = [yield* publish(bob, "ahead"), yield* publish(cat, "behind")]
      // Both datacenters have sent everything, also the authors' counters, before the server loses it.
      yield* Effect.forEach([west, south], (at) => until("everything is sent", Effect.isSuccess(isQuiet(at))))
      for (const other of [west, south]) {
        yield* deployment.network.wipe(other.name)
        healLink(deployment, east, other)
      }
      yield* agreement(scenario, agreeMillis)
      yield* Effect.forEach(posts, (post) => waitForPost(ann, post.id))
    }).pipe(Effect.scoped, quietly), limitMillis)
})
