import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import { Effect } from "effect"
import * as Datacenters from "../../src/Datacenters.ts"
import * as SecretOwner from "../../src/http/SecretOwner.ts"
import * as KnownSplits from "../../src/split/KnownSplits.ts"

const cell = (name, first, last, from?, machines?) => ({
  name,
  site: "main",
  machines: { first, last },
  slots: name === "a" ? [{ first: 0, last: 1023 }] : [],
  splitFrom: from && Datacenters.splitFrom(from, machines)
})
const all = [cell("a", 0, 79), cell("b", 80, 95), cell("c", 96, 111, "a", [60, 50, 51]), cell("d", 112, 127, "c", [51])]
const idOn = (machine) => Snowflake.make(Date.now(), machine, 0)

it("ids and secrets follow their machine number through two splits", () => {
  assert.deepStrictEqual(all[2].splitFrom.machines, [{ first: 50, last: 51 }, { first: 60, last: 60 }])
  const datacenters = Datacenters.make(all, "b")
  const machines = [49, 50, 51, 60]
  assert.deepStrictEqual(machines.map((machine) => Datacenters.ownerOf(datacenters, idOn(machine))), [0, 2, 3, 2])
  const ownerOf = (secret) => SecretOwner.ofSecret({ datacenters }, secret)
  for (const prefix of ["", "0."]) {
    assert.deepStrictEqual(machines.map((machine) => ownerOf(Secrets.mintFor(idOn(machine), prefix))), [0, 2, 3, 2])
    assert.strictEqual(ownerOf(Secrets.mint(prefix)), 0)
  }
  assert.strictEqual(ownerOf(Secrets.mintFor(idOn(51), "2.")), 3)
  assert.isUndefined(ownerOf(Secrets.mintFor(idOn(51), "1.")), "an older account of b may have any number")
  assert.deepStrictEqual([[0], [1], [2]].map((some) => Datacenters.withHalves(datacenters, some)), [
    [0, 2, 3],
    [1],
    [2, 3]
  ])
})

it.effect("a running process takes in the split of another cell, but not that of its own", () =>
  Effect.gen(function*() {
    const [atA, atB] = ["a", "b"].map((own) => Datacenters.make(all.slice(0, 2), own))
    assert.isFalse(Datacenters.isExtendedBy(atA, Datacenters.make(all, "a")))
    const next = Datacenters.make(all, "b")
    assert.isTrue(Datacenters.isExtendedBy(atB, next))
    for (const added of all.slice(2)) yield* Datacenters.add(atB, added)
    assert.deepStrictEqual(atB, next)
    assert.isFalse(Datacenters.isExtendedBy(atB, Datacenters.make([...all.slice(0, 3), cell("d", 112, 127)], "b")))
  }))

it("two datacenters conflict only about a split of one of them", () => {
  const party = (name, known) => ({ name, splits: KnownSplits.textOf(Datacenters.make(all.slice(0, known), name)) })
  const conflict = (one, other) => KnownSplits.conflictOf(party(...one), party(...other))?.reason
  assert.isUndefined(conflict(["a", 4], ["b", 4]))
  assert.isUndefined(conflict(["a", 4], ["b", 3]), "both take in the split of c while they run")
  assert.match(conflict(["a", 2], ["b", 3]), /^a does not know that c was split from a: restore/)
  assert.match(conflict(["d", 4], ["b", 3]), /^b does not know that d was split from c: give it the current topology/)
})
