import { assert, describe, it } from "@effect/vitest"
import * as IdGenerator from "@rookery/domain/ids/IdGenerator"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Schema } from "effect"

const start = Snowflake.epochMillis + 1_000_000
const between = (minimum: number, maximum: number) => Schema.Int.check(Schema.isBetween({ minimum, maximum }))
const lease = (options: Partial<IdGenerator.Lease> = {}): IdGenerator.Lease => ({
  machine: 7,
  startAbove: 0,
  highWater: start + 1_000,
  expiresAt: start + 10_000,
  ...options
})

const granted = (options: Partial<IdGenerator.Lease> = {}): IdGenerator.IdGenerator => {
  const generator = IdGenerator.make()
  IdGenerator.grant(generator, lease(options))
  return generator
}

const mintAt = (generator: IdGenerator.IdGenerator, now: number): bigint => {
  const id = IdGenerator.next(generator, now)
  if (typeof id !== "bigint") throw new Error(`refused: ${id._tag}`)
  return id
}

/** Uses up all ids of the current millisecond. */
const exhaust = (generator: IdGenerator.IdGenerator, now: number) => {
  for (let i = 0; i <= Snowflake.sequenceMax; i++) mintAt(generator, now)
}

describe("IdGenerator", () => {
  it("puts time, machine and sequence into an id", () => {
    const generator = granted()
    mintAt(generator, start + 0.9)
    const id = mintAt(generator, start + 0.9)
    assert.deepStrictEqual([Snowflake.millisOf(id), Snowflake.machineOf(id), Snowflake.sequenceOf(id)], [start, 7, 1])
  })

  it("says how long to wait when a millisecond has no ids left", () => {
    const generator = granted()
    exhaust(generator, start)
    assert.deepStrictEqual(IdGenerator.next(generator, start + 0.25), { _tag: "Wait", millis: 0.75 })
    assert.strictEqual(Snowflake.millisOf(mintAt(generator, start + 1)), start + 1)
  })

  it("still generates rising ids after the clock went back, by a little or by a lot", () => {
    const generator = granted()
    const before = mintAt(generator, start)
    assert.isTrue(mintAt(generator, start - 5) > before)
    for (let i = 2; i <= Snowflake.sequenceMax; i++) mintAt(generator, start - 3_600_000)
    assert.deepStrictEqual(IdGenerator.next(generator, start - 5), { _tag: "Wait", millis: 6 })
    assert.strictEqual(Snowflake.millisOf(mintAt(generator, start - 3_600_000)), start + 1)
  })

  it("never exceeds its high water, also when it is ahead of the clock", () => {
    const generator = granted({ highWater: start + 1 })
    assert.deepStrictEqual(IdGenerator.next(generator, start + 2), { _tag: "AboveHighWater" })
    exhaust(generator, start + 1)
    assert.deepStrictEqual(IdGenerator.next(generator, start - 1_000), { _tag: "AboveHighWater" })
    IdGenerator.grant(generator, lease({ highWater: start + 2 }))
    assert.strictEqual(Snowflake.millisOf(mintAt(generator, start - 1_000)), start + 2)
  })

  it("starts above the previous holder's high water", () => {
    const generator = granted({ startAbove: start + 500 })
    assert.strictEqual(Snowflake.millisOf(mintAt(generator, start)), start + 501)
  })

  it("refuses without a lease, after its expiry, and after it was revoked", () => {
    assert.deepStrictEqual(IdGenerator.next(IdGenerator.make(), start), { _tag: "LeaseOver" })
    const generator = granted({ expiresAt: start + 10 })
    mintAt(generator, start + 9.99)
    assert.deepStrictEqual(IdGenerator.next(generator, start + 10), { _tag: "LeaseOver" })
    IdGenerator.revoke(generator)
    assert.deepStrictEqual(IdGenerator.next(generator, start), { _tag: "LeaseOver" })
  })

  it("never makes an id that a signed 64-bit column cannot hold", () => {
    const generator = granted({ highWater: Number.POSITIVE_INFINITY, expiresAt: Number.POSITIVE_INFINITY })
    const last = Snowflake.millisOf(Snowflake.idMax)
    assert.isAtMost(Number(mintAt(generator, last) >> 32n), 0x7fff_ffff)
    assert.deepStrictEqual(IdGenerator.next(generator, last + 1), { _tag: "AboveHighWater" })
    assert.isTrue(mintAt(granted(), 0) > 0n)
  })

  const accountMachines = Array.from({ length: 12 }, (_, i) => 36 + i)

  it("gives the leases of 16 machines different sequences on an account machine, whole or in parts", () => {
    const sequences = Array.from({ length: 16 }, (_, i) => 20 + i).flatMap((machine) =>
      (machine % 3 === 0 ? [undefined] : Array.from({ length: IdGenerator.parts }, (_, part) => part)).flatMap(
        (part) => {
          const generator = granted({ machine, part, accountMachines })
          const batch = IdGenerator.batchOf(generator, Array(300).fill(40))
          IdGenerator.fill(generator, batch, () => start)
          return batch.ids.filter((id) => id > 0n).map((id) => Number(id - Snowflake.make(start, 40, 0)))
        }
      )
    )
    assert.deepStrictEqual(sequences.sort((a, b) => a - b), Array.from({ length: 4_096 }, (_, i) => i))
  })

  it("waits for the next millisecond before it goes to a lower machine, and uses no machine that it lacks", () => {
    const generator = granted({ accountMachines })
    assert.strictEqual(Snowflake.machineOf(IdGenerator.next(generator, start, 40)), 40)
    assert.deepStrictEqual(IdGenerator.next(generator, start, 39), { _tag: "Wait", millis: 1 })
    assert.strictEqual(Snowflake.machineOf(IdGenerator.next(generator, start + 1, 48)), 7)
  })

  it("needs two milliseconds for a full commit in a cell", () => {
    const generator = granted({ part: 3, accountMachines })
    const wanted = Array.from({ length: 256 }, (_, i) => accountMachines[i * 7 % 12])
    const batch = IdGenerator.batchOf(generator, wanted)
    assert.strictEqual(IdGenerator.fill(generator, batch, () => start)?._tag, "Wait")
    assert.isUndefined(IdGenerator.fill(generator, batch, () => start + 1))
    assert.deepStrictEqual(batch.ids.map(Snowflake.machineOf), wanted)
    assert.isTrue(batch.ids.every((id, i) => i < 12 || id > batch.ids[i - 12]))
  })

  /** A random event: the clock jumps, many ids are needed at once, or the lease changes. */
  const Step = Schema.Struct({
    clock: between(-3_000, 3_000),
    burst: Schema.Literals([1, 3, 5_000]),
    event: Schema.Literals(["none", "renew", "otherMachine", "revoke"]),
    machine: between(0, Snowflake.machineMax)
  })

  it.prop("ids strictly rise under any clock and any lease", { steps: Schema.Array(Step) }, ({ steps }) => {
    const generator = IdGenerator.make()
    let now = start
    let last = 0n
    for (const step of steps) {
      now += step.clock
      if (step.event === "revoke") IdGenerator.revoke(generator)
      if (step.event === "renew" && generator.lease !== undefined) {
        IdGenerator.grant(generator, { ...generator.lease, highWater: now + 2_000, expiresAt: now + 5_000 })
      }
      if (step.event === "otherMachine") {
        IdGenerator.grant(generator, {
          machine: step.machine,
          startAbove: now - 1_000,
          highWater: now + 2_000,
          expiresAt: now + 5_000
        })
      }
      for (let i = 0; i < step.burst; i++) {
        const id = IdGenerator.next(generator, now)
        if (typeof id !== "bigint") break
        assert.isTrue(id > last, `${id} after ${last}`)
        assert.strictEqual(Snowflake.machineOf(id), generator.lease?.machine)
        assert.isAtMost(Snowflake.millisOf(id), generator.lease!.highWater)
        last = id
      }
    }
  }, { arbitrary: { runs: 60 } })

  // Each holder has its own clock, and starts above the previous holder's high water.
  it.prop("processes that hold the same machine one after the other never generate the same id", {
    holders: Schema.Array(Schema.Struct({ skew: between(-5, 5), steps: Schema.Array(between(-3, 5)) }))
  }, ({ holders }) => {
    const seen = new Set<bigint>()
    let highWater = 0
    for (const holder of holders) {
      let now = start + holder.skew
      const generator = granted({
        startAbove: highWater,
        highWater: Math.max(highWater, now + 5),
        expiresAt: now + 5_000
      })
      highWater = generator.lease!.highWater
      for (const step of holder.steps) {
        now += step
        for (let i = 0; i < 20; i++) {
          const id = IdGenerator.next(generator, now)
          if (typeof id !== "bigint") break
          assert.isFalse(seen.has(id), `${id} twice`)
          seen.add(id)
        }
      }
    }
  }, { arbitrary: { runs: 100 } })
})
