import { assert, describe, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import { Effect } from "effect"
import * as Due from "../../src/backup/scheduled/Due.ts"
import * as Names from "../../src/backup/scheduled/Names.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"

const at = (time: string) => Date.parse(`2027-03-${time}Z`)

describe("a backup is due", () => {
  it.each([
    ["if there is none", undefined, "10T12:00", true],
    ["not twice in a day", "10T02:00", "11T01:59", false],
    ["at its time", "10T02:00", "11T02:00", true],
    ["also if one was made shortly before", "11T01:30", "11T02:00", true],
    ["after a night without the server", "09T02:00", "10T09:00", true],
    ["if the last one is dated in the future", "20T02:00", "10T09:00", true],
    ["not if another runner's clock is a minute ahead", "10T02:01", "10T02:00", false]
  ])("%s", (_, began, now, expected) => {
    const last = began === undefined ? undefined : { beganAt: at(began), setup: "" }
    assert.strictEqual(Due.isOutdated(last, { backupAt: "02:00", now: at(now), setup: "" }), expected)
  })

  it("after a change of the destination, the key or the cells", () => {
    const setupOf = (address, backupPublicKeys, names) =>
      Due.setupOf({ address } as never, { backupPublicKeys, datacenters: names.map((name) => ({ name })) } as never)
    const last = { beganAt: at("10T02:00"), setup: setupOf("/a", [], ["a"]) }
    const setups = [last.setup, setupOf("/b", [], ["a"]), setupOf("/a", ["k"], ["a"]), setupOf("/a", [], ["a", "b"])]
    assert.deepStrictEqual(
      setups.map((setup) => Due.isOutdated(last, { backupAt: "02:00", now: at("10T03:00"), setup })),
      [false, true, true, true]
    )
  })
})

describe("backups of a server", () => {
  const states = { c: "complete", i: "incomplete" } as const
  /** One letter for each, the oldest first. The dates run backwards, as after a wrong clock. */
  const stored = (letters: string) =>
    Names.backupsIn(
      letters.split("").flatMap((letter, i) => {
        const name = Names.format(
          { cell: "a", server: "0123abcd", number: i + 1 },
          at("28T00:00") - i * Due.DAY_MS,
          true
        )
        return [name, `${name}.part`, ...letter in states ? [Names.hashFileOf(name, states[letter])] : []]
      }).map((name) => ({ name, size: 1 }))
    )

  it.each([["cc", []], ["cccc", [2, 1]], ["cuuc", []], ["uicuc", [2, 1]], ["cciiii", [4, 3]], ["ciic", []]])(
    "%s: keeping two deletes %j",
    (letters, numbers) => assert.deepStrictEqual(Names.surplus(stored(letters), 2).map(({ number }) => number), numbers)
  )

  it("the newest is the checked one with the highest number", () => {
    assert.deepStrictEqual(["ccu", "ci", "uu"].map((letters) => Names.newestOfEach(stored(letters))[0]!.number), [
      2,
      2,
      2
    ])
  })
})

it.effect.each(
  [
    [{ BACKUP_TO: "https://example.org/backups" }, "a folder, or s3://BUCKET/PATH"],
    [{ BACKUP_TO: "s3:/bucket" }, "a folder, or s3://BUCKET/PATH"],
    [{ BACKUP_TO: "s3://bucket/../other" }, "a folder, or s3://BUCKET/PATH"],
    [{ BACKUP_TO: "s3://bucket", S3_ACCESS_KEY_ID: "media", S3_SECRET_ACCESS_KEY: "x" }, "BACKUP_S3_ACCESS_KEY_ID"],
    [{ BACKUP_PUBLIC_KEY: "AGE-SECRET-KEY-1QQQ" }, 'BACKUP_PUBLIC_KEY is "…"'],
    [{ BACKUP_KEEP: "0" }, "from 1 to"]
  ] as const
)(
  "refuses the settings %j",
  ([env, reason]) =>
    Effect.map(Effect.flip(CellFolder.withEnvironment(env)(load)), ({ message }) => assert.include(message, reason))
)
