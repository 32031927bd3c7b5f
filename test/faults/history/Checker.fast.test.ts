import { assert, describe, it } from "@effect/vitest"
import { check, promises, staleMillis } from "./Checker.ts"
import { absent, make } from "./History.ts"

const broken = (parts) => {
  const { gaps, violations } = check({ ...make(), ...parts })
  return [...violations, ...gaps].map(({ promise }) => promise)
}

const by = (person) => (value, from, more = {}) => ({ person, key: "post", value, from, to: from + 10, ...more })
const ann = by("ann")
const bob = by("bob")
const { closing, delivery, monotonic, noGap, ownWrites, written } = promises

describe("the check of reads", () => {
  const edited = [ann("a", 0), ann("b", 100)]
  const undone = [ann("a", 0), ann(absent, 100)]
  const deferred = [ann("a", 100, { isDeferred: true })]
  const after = 110 + staleMillis.withBus
  const late = 110 + staleMillis.delivery

  it.each([
    ["either state during a write", edited, [ann("b", 91), ann("a", 105)], []],
    ["the old state after one's own write", edited, [ann("a", after)], [ownWrites]],
    ["a value before its write", edited, [bob("b", 50)], [written]],
    ["another person's delay", edited, [bob(absent, after), bob("a", late - 1)], []],
    ["too long a delay", edited, [bob("a", late)], [delivery]],
    ["an older state after a newer one", edited, [bob("b", after), bob("a", after + 10)], [monotonic]],
    ["the same in overlapping reads", edited, [bob("b", after), bob("a", after + 5)], []],
    ["an undone write that returns", undone, [ann(absent, after), ann("a", after + 10)], [monotonic]],
    ["a deleted post that returns", undone, [bob("a", 20), bob(absent, after), bob("a", after + 10)], [monotonic]],
    ["a post that arrives after its deletion", undone, [bob(absent, after), bob("a", after + 10)], []],
    ["a deferred write", deferred, [ann(absent, after), ann(absent, late)], [delivery]]
  ])("judges %s", (_, writes, reads, expected) => assert.deepStrictEqual(broken({ writes, reads }), expected))

  it("allows a bounded delay only if the bus failed between the write and the read", () => {
    const during = (to, readAt) => broken({ writes: edited, reads: [ann("a", readAt)], busOutages: [{ from: 0, to }] })
    assert.deepStrictEqual(during(105, 109 + staleMillis.withoutBus), [])
    assert.deepStrictEqual(during(late, 110 + staleMillis.withoutBus), [ownWrites])
    assert.deepStrictEqual(during(99, after), [ownWrites])
  })
})

describe("the check of streams", () => {
  const causing = (name) => ({ events: [{ person: "bob", stream: "user", name }] })
  const edited = [ann("a", 10, causing("update")), ann("b", 100, causing("status.update"))]
  const deleted = [...edited, ann(absent, 200, causing("delete"))]
  const connection = (texts, more) => {
    const events = texts.map((text) => text.split(" ")).map(([name, value = absent]) => (
      { name, key: "post", value, at: 300 }
    ))
    return { person: "bob", stream: "user", openedAt: 0, events, ...more }
  }

  it.each([
    ["repeated events", edited, ["update a", "update a", "status.update b"], {}, []],
    ["a late post that includes its edit", edited, ["update b"], {}, []],
    ["a missing post", edited, ["status.update b"], {}, [noGap]],
    ["a missing edit", edited, ["update a", "notification b"], {}, [noGap]],
    ["a missing deletion", deleted, ["update a"], {}, [noGap]],
    ["a post that was deleted before its event", deleted, [], {}, []],
    ["an old text after an edit", edited, ["status.update b", "update a"], {}, [monotonic]],
    ["a post after its deletion", deleted, ["delete", "update b"], {}, [monotonic]],
    ["a deletion that nobody asked for", edited, ["update b", "delete"], {}, [written]],
    ["a stream that opened between two writes", edited, [], { openedAt: 50 }, [noGap]],
    ["the stream of another person", edited, [], { person: "cat" }, []],
    ["a stream that tells its client to reload", edited, [], { closeCode: 1013 }, []],
    ["a stream that breaks", edited, [], { closeCode: 1006 }, [closing]]
  ])("judges %s", (_, writes, events, more, expected) => {
    assert.deepStrictEqual(broken({ writes, connections: [connection(events, more)] }), expected)
  })

  it("expects the deletion of a post that the person has only read", () => {
    assert.deepStrictEqual(broken({ writes: deleted, reads: [bob("a", 50)], connections: [connection([])] }), [noGap])
  })
})
