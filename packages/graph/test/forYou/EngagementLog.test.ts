import { assert, describe, it } from "@effect/vitest"
import { engagementsKept, fade, type Kind } from "@rookery/domain/forYou/Score"
import * as Seeded from "@rookery/testkit/Seeded"
import { inject } from "vitest"
import * as EngagementLog from "../../src/forYou/EngagementLog.ts"

const hour = 3_600_000
const start = 29_000_000

describe("the log of engagements", () => {
  const seed = inject("oracleSeed")

  it(`equals a list of the last 14 days, from both sides (seed ${seed})`, () => {
    const random = Seeded.make(seed)
    const log = EngagementLog.make(2 ** 26, hour)
    let model: Array<EngagementLog.Engagement> = []
    let minute = start
    for (let step = 1; step <= 40_000; step++) {
      // One pause is longer than the minutes that an entry can tell apart.
      minute += step === 20_500 ? 33_000 : random.int(49)
      const one = {
        account: 1 + random.int(40),
        low: 0xffff_0000 + Math.floor(step / 100) + random.int(20),
        high: 7,
        kind: (1 + random.int(3)) as Kind,
        isEstablished: random.chance(0.8),
        minute
      }
      log.advance(minute)
      while (model.length > 0 && minute - model[0]!.minute > 14 * 24 * 60) model.shift()
      const same = model.find(({ account, kind, low }) =>
        account === one.account && low === one.low && kind === one.kind
      )
      if (same === undefined) model.push(one)
      if (same === undefined || (one.kind === 3 && step % 2 === 0)) log.add(one)
      else {
        log.remove(one)
        model = model.filter((other) => other !== same)
      }
      if (step % 100 !== 0) continue

      const { isEstablished, kind, left, length, other } = log.ofAccount(one.account, Infinity)
      const ofAccount = Array.from(
        { length },
        (_, i) => [log.posts.idOf(other[i]!), left[i], kind[i], isEstablished[i] === 1]
      ).reverse()
      assert.deepStrictEqual(
        ofAccount,
        model.filter(({ account }) => account === one.account).map((e) => [
          (7n << 32n) | BigInt(e.low),
          fade((minute - e.minute) * 60_000, hour),
          e.kind,
          e.isEstablished
        ])
      )
      const { low } = random.pick(model)
      const slot = log.posts.slotOf(low, 7)
      const read = log.ofPost(slot, Infinity)
      const ofPost = [...read.other.subarray(0, read.length)].reverse()
      const expected = model.filter((e) => e.low === low)
      const counted = expected.filter((e) => e.isEstablished)
      assert.deepStrictEqual([ofPost, log.posts.countOf(slot)], [expected.map((e) => e.account), counted.length])
      const popularity = counted.reduce((sum, e) => sum + e.kind * 2 ** ((e.minute - minute) / 360), 0)
      assert.approximately(log.posts.popularityOf(slot), popularity, 0.001)
    }
    assert.isBelow(log.posts.end(), 100, "slots of expired posts are used again")
  })

  it("keeps 48 hours of a busy server, and sums popularity again when its half-life changes", () => {
    const log = EngagementLog.make(2 ** 26, hour)
    const like = (account: number, minute: number) =>
      log.add({ account, low: 1, high: 1, kind: 1, isEstablished: true, minute })
    const count = engagementsKept + 100
    for (let account = 1; account <= count; account++) like(account, start)
    log.advance(start + 48 * 60)
    assert.strictEqual(log.size(), count)
    log.advance(start + 72 * 60)
    assert.deepStrictEqual([log.size(), log.activityOf(1), log.activityOf(count)], [engagementsKept, 0, 1])
    log.setFading(hour, 72 * hour)
    assert.approximately(log.posts.popularityOf(log.posts.slotOf(1, 1)), engagementsKept / 2, 1)
  })

  it("forgets the oldest engagements to stay within its bytes, and takes under 24 for each", () => {
    const bytesMax = 4 * 2 ** 20
    const log = EngagementLog.make(bytesMax, hour)
    const count = 500_000
    let most = 0
    for (let i = 0; i < count; i++) {
      log.add({ account: 1 + i % 4_000, low: Math.floor(i / 20), high: 1, kind: 1, isEstablished: true, minute: start })
      most = Math.max(most, log.bytes())
    }
    // The limit is checked before a chunk of 256 kB is added.
    assert.isAtMost(most, bytesMax + 2 ** 18)
    assert.isBelow(log.bytes() / log.size(), 24)
    assert.deepStrictEqual([log.posts.slotOf(0, 1), log.posts.countOf(log.posts.slotOf(count / 20 - 1, 1))], [-1, 20])
  })
})
