import { assert, describe, it } from "@effect/vitest"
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
