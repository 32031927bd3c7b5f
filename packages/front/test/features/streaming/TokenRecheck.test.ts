import { assert, describe, it } from "@effect/vitest"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, Fiber } from "effect"
import type { Account } from "../../../src/features/auth/Identity.ts"
import type { Client } from "../../../src/features/streaming/Client.ts"
import * as People from "../../../src/features/streaming/People.ts"
import * as TokenRecheck from "../../../src/features/streaming/TokenRecheck.ts"

/** A set that throws when code iterates over it. */
class FailsWhenIterated extends Set<Client> {
  override [Symbol.iterator](): SetIterator<Client> {
    throw new Error("iterated over all streams")
  }
}

describe("after an account changed", () => {
  it("only its own streams are checked", () => {
    const people = People.make()
    const hashes: Array<string> = []
    for (let no = 1; no <= 3; no++) {
      const account = { id: BigInt(no) * 10n, no, shard: 1 } as Account
      const person = People.beginEntering(people, account)
      for (const tokenHash of [`phone ${no}`, `desk ${no}`]) {
        People.add(person, { account, tokenHash, socket: {} } as Client)
      }
      People.endEntering(people, person)
    }
    const tokens = {
      resolveHash: (hash: string) =>
        Effect.sync(() => void hashes.push(hash)).pipe(Effect.as({ suspended: false } as never))
    }
    const check = TokenRecheck.make(new FailsWhenIterated(), people, tokens, Effect.runSync)
    check.ofAccount(20n)
    check.ofAccount(999n)
    assert.deepStrictEqual(hashes, ["phone 2", "desk 2"])
  })
})

it.live("requests to check all streams that arrive during a pass share the next pass", () =>
  Effect.gen(function*() {
    let checks = 0
    const tokens = { resolveHash: () => Effect.as(Effect.sync(() => checks++), { suspended: false } as never) }
    const passes: Array<Fiber.Fiber<void>> = []
    const open = new Set([{ tokenHash: "phone" } as Client])
    const check = TokenRecheck.make(open, People.make(), tokens, (pass) => void passes.push(Effect.runFork(pass)))
    for (let i = 0; i < 10; i++) check.all()
    yield* Fiber.joinAll(passes)
    assert.strictEqual(checks, 2)
  }))

describe("after revocations", () => {
  /** No token is valid, so each check closes its stream. `looks` counts how often a stream's hash is read. */
  const makeStreams = (hashes, resolveHash = () => Effect.succeed(undefined)) => {
    const seen = { closed: [], looks: 0 }
    const open = new Set(hashes.map((hash) => ({
      get tokenHash() {
        seen.looks++
        return hash
      },
      socket: { OPEN: 1, readyState: 1, ping: () => {}, close: () => seen.closed.push(hash) }
    })))
    const check = TokenRecheck.make(open, People.make(), { resolveHash }, Effect.runFork)
    const untilClosed = (count) => eventually(Effect.sync(() => seen.closed.length), (length) => length >= count)
    return { check, seen, untilClosed }
  }

  it.live("many tokens share one search, and their streams close in slices", () =>
    Effect.gen(function*() {
      const hashes = Array.from({ length: 2_000 }, (_, n) => `token ${n}.`)
      const revoked = hashes.slice(500)
      const { check, seen, untilClosed } = makeStreams(hashes)
      const revoke = Effect.andThen(Effect.sync(() => revoked.forEach(check.ofToken)), untilClosed(revoked.length))
      const largest = yield* largestStep(() => seen.closed.length, revoke)
      assert.isAtMost(seen.looks, 2 * hashes.length)
      assert.isAtMost(largest, 512)
      assert.sameMembers(seen.closed, revoked)
    }))

  it.live("a slow check does not hold up a later revocation", () =>
    Effect.gen(function*() {
      const resolveHash = (hash) => hash === "slow" ? Effect.never : Effect.succeed(undefined)
      const { check, seen, untilClosed } = makeStreams(["slow", "phone", "phone", "desk"], resolveHash)
      check.ofToken("slow")
      yield* eventually(Effect.sync(() => seen.looks), (looks) => looks > 0)
      check.ofToken("phone")
      yield* untilClosed(2)
      assert.deepStrictEqual(seen.closed, ["phone", "phone"])
    }))

  it("the streams of a key close before any further event", () => {
    const key = "0-0123456789abcdef"
    const { check, seen } = makeStreams([`${key}:ann`, "0-fedcba9876543210:ann", `${key}:bob`])
    check.ofToken(key)
    assert.deepStrictEqual(seen.closed, [`${key}:ann`, `${key}:bob`])
  })
})
