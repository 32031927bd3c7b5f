/** Ids and secrets with an account's machine number, beside the previous release and after a rollback to it. */
import { assert, inject, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { released } from "./MessageVersions.ts"
import { previous } from "./Releases.ts"

const old = released(previous.commit)

for (const isShared of [false, true]) {
  it.live(`the previous release never leases an account machine, in a ${isShared ? "cell" : "cluster"}`, () =>
    Effect.scoped(Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
      Effect.gen(function*() {
        const [leases, oldLeases] = [yield* LeaseStore, yield* old("@rookery/store/ids/LeaseStore").make]
        const block = { first: 16, last: 31, isShared }
        const before = yield* oldLeases.acquire(block, "old/0", 60_000, 2_000)
        const ours = yield* leases.acquire(block, "new/0", 60_000, 2_000)
        assert.deepStrictEqual(ours.accountMachines, Array.from({ length: 8 }, (_, i) => 24 + i))
        assert.isFalse(ours.takesAccounts)

        const held = [before]
        for (let lease; (lease = yield* oldLeases.acquire(block, `old/${held.length}`, 60_000, 2_000));) {
          held.push(lease)
        }
        assert.lengthOf(held, isShared ? 127 : 7)
        assert.isEmpty(held.filter(({ machine }) => machine >= 24))

        for (const { holder, machine } of held) yield* oldLeases.release(machine, holder)
        assert.isTrue((yield* leases.renew(ours.machine, "new/0", 60_000, 2_000)).takesAccounts)
      }).pipe(Effect.provide(TestCluster.stores(url, "account machines"))))))
}

it("the previous release takes an account's secret for what it is, and its own secrets name no machine", () => {
  const [oldSecrets, keys] = [
    old("@rookery/front/features/auth/Secrets"),
    old("@rookery/front/features/apps/KeyFormat")
  ]
  const topology = { datacenters: { names: Array.from({ length: 64 }), own: 5 } }
  for (let machine = 0; machine <= Snowflake.machineMax; machine++) {
    for (const [prefix, cell] of [["", 0], ["63.", 63]]) {
      const secret = Secrets.mintFor(Snowflake.make(Date.now(), machine, 7), prefix)
      assert.strictEqual(Secrets.machineOf(secret), machine)
      assert.strictEqual(Secrets.machineOf(Secrets.mintLike(secret, prefix)), machine)
      assert.isFalse(keys.mayBeOfApp(secret))
      assert.strictEqual(old("@rookery/datacenters/http/SecretOwner").ofSecret(topology, secret), cell)
      assert.isUndefined(Secrets.machineOf(Secrets.mintLike(oldSecrets.mint(prefix))))
    }
  }
})
