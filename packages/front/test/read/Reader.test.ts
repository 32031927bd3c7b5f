/** Tests that pages are full although the viewer may not see some posts, against a plain list. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import type { Hydrated, Hydration } from "../../src/read/Hydration.ts"
import * as ReadAhead from "../../src/read/ReadAhead.ts"
import * as Reader from "../../src/read/Reader.ts"
import type { Relations } from "../../src/read/Rules.ts"

const runs = 120
const idsMax = 700

/** A timeline of `1n…`, in which some posts are missing. The values of `reposts` are the reposted posts. */
const makeTimeline = (random: Seeded.Seeded) => {
  const share = random.pick([0, 0.02, 0.3, 0.9, 1])
  const ids = Array.from({ length: random.int(idsMax) }, (_, n) => BigInt(n + 1))
  const repostShare = random.pick([0, 0.1, 0.9])
  const reposts = new Map(
    ids.filter(() => random.chance(repostShare)).map((id) => [id, BigInt(random.int(random.pick([3, idsMax])))])
  )
  return { ids, reposts, there: new Set(ids.filter(() => random.chance(share))) }
}

const hydrated = (id: bigint, repostOf?: bigint): Hydrated =>
  ({
    rendered: { id, visibility: "public", repostOf: repostOf ?? null, replyToAuthor: null, mentioned: [] },
    author: { row: { disabledAt: null } },
    inner: repostOf === undefined ? undefined : hydrated(repostOf)
  }) as unknown as Hydrated

/** The timeline without reposts of a post that is among the 40 next older ones. */
const withoutRepeats = (ids: ReadonlyArray<bigint>, reposts: ReadonlyMap<bigint, bigint>): ReadonlyArray<bigint> =>
  ids.filter((id, i) => {
    const post = reposts.get(id)
    return post === undefined ||
      !ids.slice(Math.max(0, i - 40), i).some((older) => (reposts.get(older) ?? older) === post)
  })

const inRange = (query: PageQuery, id: bigint): boolean =>
  (query.maxId === undefined || id < query.maxId) && id > query.sinceId && id > query.minId

/** The expected page: newest first, or the posts right above `minId`. */
const plain = (ids: ReadonlyArray<bigint>, query: PageQuery): ReadonlyArray<bigint> => {
  const found = ids.filter((id) => inRange(query, id)).toReversed()
  return query.minId > 0n ? found.slice(Math.max(0, found.length - query.limit)) : found.slice(0, query.limit)
}

const queryOf = (random: Seeded.Seeded): PageQuery => ({
  maxId: random.chance(0.5) ? BigInt(random.int(idsMax) + 1) : undefined,
  sinceId: random.chance(0.3) ? BigInt(random.int(idsMax)) : 0n,
  minId: random.chance(0.3) ? BigInt(random.int(idsMax)) : 0n,
  limit: 1 + random.int(40)
})

describe("a page", () => {
  const seed = inject("oracleSeed")
  it.effect(`has the same posts as the plain list of visible ones, without repeated reposts at home (seed ${seed})`, () =>
    Effect.gen(function*() {
      const random = Seeded.make(seed)
      for (let run = 0; run < runs; run++) {
        const { ids, reposts, there } = makeTimeline(random)
        const hydration = {
          posts: (requested: ReadonlyArray<bigint>) =>
            Effect.succeed(requested.map((id) => there.has(id) ? hydrated(id, reposts.get(id)) : undefined))
        } as unknown as Hydration
        const reader = Reader.make(hydration, { of: () => Effect.succeed(new Map()) }, {} as Relations)
        const query = queryOf(random)
        const context = random.pick(["offered", "home"] as const)
        const skeleton = (part: PageQuery) => Effect.succeed(plain(ids, part))
        const page = yield* reader.readPage({
          viewer: undefined,
          skeleton: run % 2 === 0 ? skeleton : ReadAhead.of(skeleton, 0),
          context
        }, query)
        const visible = ids.filter((id) => there.has(id))
        const expected = plain(context === "home" ? withoutRepeats(visible, reposts) : visible, query)
        const where = `seed ${seed}, run ${run}, ${context}: ${
          JSON.stringify({
            ...query,
            maxId: String(query.maxId),
            sinceId: String(query.sinceId),
            minId: String(query.minId)
          })
        }`
        assert.deepStrictEqual(page.items.map((item) => item.rendered.id), expected, where)
        assert.deepStrictEqual(
          page.cursors,
          expected.length === 0 ? undefined : { first: expected[0]!, last: expected.at(-1)! },
          where
        )
      }
    }))

  it.effect("with reposts and a few hidden posts takes one read of ids, and hydrates few more than it must", () =>
    Effect.gen(function*() {
      const ids = Array.from({ length: 500 }, (_, n) => BigInt(n + 1))
      let [reads, hydrations] = [0, 0]
      const itemOf = (id: bigint) =>
        id % 13n === 0n ? undefined : hydrated(id, id % 10n === 0n ? id + 1_000n : undefined)
      const hydration = {
        posts: (requested: ReadonlyArray<bigint>) => {
          hydrations += requested.length
          return Effect.succeed(requested.map(itemOf))
        }
      } as unknown as Hydration
      const reader = Reader.make(hydration, { of: () => Effect.succeed(new Map()) }, {} as Relations)
      const skeleton = ReadAhead.of((part) => {
        reads++
        return Effect.succeed(plain(ids, part))
      }, 0)
      const page = yield* reader.readPage(
        { viewer: undefined, skeleton, context: "home" },
        { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }
      )
      assert.deepStrictEqual([page.items.length, reads], [20, 1])
      assert.isBelow(hydrations, 80)
    }))

  it.effect("looks for repeats only back to the reposted post, also if that one's clock was ahead", () =>
    Effect.gen(function*() {
      const at = (minute: number, millis = 0) => Snowflake.floorAt(Date.UTC(2026, 0, 1, 0, minute) + millis)
      const ids = Array.from({ length: 500 }, (_, n) => at(n + 1))
      const readWith = Effect.fnUntraced(function*(reposts: ReadonlyMap<bigint, bigint>, hasRemotePosts = false) {
        const counts = { reads: 0, hydrations: 0 }
        const posts = (requested: ReadonlyArray<bigint>) => {
          counts.hydrations += requested.length
          return Effect.succeed(requested.map((id) => hydrated(id, reposts.get(id))))
        }
        const reader = Reader.make({ posts, hasRemotePosts }, { of: () => Effect.succeed(new Map()) }, {})
        const skeleton = ReadAhead.of((part) => {
          counts.reads++
          return Effect.succeed(plain(ids, part))
        }, 0)
        const query = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }
        const { items } = yield* reader.readPage({ viewer: undefined, skeleton, context: "home" }, query)
        return { ...counts, isShown: items.some(({ rendered }) => rendered.id === at(490)) }
      })
      const repostOf = (post: bigint, ...others: Array<bigint>) =>
        readWith(new Map([at(490), ...others].map((id) => [id, post])))

      assert.deepStrictEqual(yield* repostOf(at(485, 30_000)), { reads: 1, hydrations: 20, isShown: true })
      assert.deepStrictEqual(yield* repostOf(at(475, 30_000)), { reads: 1, hydrations: 25, isShown: true })
      assert.isFalse((yield* repostOf(at(460))).isShown)
      assert.isFalse((yield* repostOf(at(460, Limits.clockSkewMillisMax), at(460))).isShown)
      // The post comes from a datacenter whose clock is 20 minutes ahead.
      assert.isFalse((yield* readWith(new Map([[at(490), at(500, 1)], [at(480), at(500, 1)]]), true)).isShown)
    }))

  it.effect("of Home that a filter keeps short asks for 100 ids at most, and names the viewer only among hidden posts", () =>
    Effect.gen(function*() {
      const ids = Array.from({ length: 48_000 }, (_, n) => BigInt(n + 1))
      const isThere = (id: bigint) =>
        id % 4n !== 0n && (id < 3_000n || id > 5_000n) && (id <= 8_000n || id % 20n === 1n)
      const hydration = {
        posts: (requested) => Effect.succeed(requested.map((id) => isThere(id) ? hydrated(id) : undefined))
      }
      const reader = Reader.make(hydration, { of: () => Effect.succeed(new Map()) }, {})
      const readFrom = Effect.fnUntraced(function*(bounds: Partial<PageQuery>) {
        const reads = { plain: 0, named: 0 }
        const skeleton = ReadAhead.of((part) => {
          reads[part.shownTo === undefined ? "plain" : "named"]++
          assert.isAtMost(part.limit, 100, "a runner of 0.11 may read that many posts of every followee")
          return Effect.succeed(plain(part.shownTo === undefined ? ids : ids.filter(isThere), part))
        }, 0)
        const filtered = new Set<bigint>()
        const belongs = ({ rendered }: Hydrated) => !filtered.add(rendered.id)
        const query = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20, ...bounds }
        const { cursors } = yield* reader.readPage({ viewer: undefined, skeleton, context: "home", belongs }, query)
        const end = query.minId > 0n ? { maxId: cursors.first + 1n } : { sinceId: cursors.last - 1n }
        assert.sameMembers([...filtered], ids.filter((id) => isThere(id) && inRange({ ...query, ...end }, id)))
        assert.closeTo(filtered.size, 1_600, 100, "hidden posts do not count against the limit")
        return reads
      })
      const bursts = yield* Effect.forEach([{ maxId: 8_001n }, { maxId: 5_001n }, { minId: 2_500n }], readFrom)
      assert.deepStrictEqual(bursts.map(({ named }) => named), [0, 1, 1])
      assert.deepStrictEqual(yield* readFrom({}), { plain: 3, named: 15 }, "most posts are hidden throughout")
    }))

  it.effect("says where to continue if too many posts are hidden to fill it", () =>
    Effect.gen(function*() {
      const ids = Array.from({ length: 20_000 }, (_, n) => BigInt(n + 1))
      const there = new Set([1n, 20_000n])
      const hydration = {
        posts: (requested: ReadonlyArray<bigint>) =>
          Effect.succeed(requested.map((id) => there.has(id) ? hydrated(id) : undefined))
      } as unknown as Hydration
      const reader = Reader.make(hydration, { of: () => Effect.succeed(new Map()) }, {} as Relations)
      const walk = (query: PageQuery, next: (page: Reader.Page) => PageQuery) =>
        Effect.gen(function*() {
          const found: Array<bigint> = []
          for (
            let page = yield* reader.readPage({
              viewer: undefined,
              skeleton: (part) => Effect.succeed(plain(ids, part)),
              context: "offered"
            }, query);
            page.cursors !== undefined;
          ) {
            found.push(...page.items.map((item): bigint => item.rendered.id))
            page = yield* reader.readPage({
              viewer: undefined,
              skeleton: (part) => Effect.succeed(plain(ids, part)),
              context: "offered"
            }, next(page))
          }
          return found
        })
      const newest: PageQuery = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 20 }
      assert.deepStrictEqual(yield* walk(newest, ({ cursors }) => ({ ...newest, maxId: cursors!.last })), [20_000n, 1n])
      assert.deepStrictEqual(
        yield* walk({ ...newest, minId: 1n }, ({ cursors }) => ({ ...newest, minId: cursors!.first })),
        [20_000n]
      )
    }))
})
