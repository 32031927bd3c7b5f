import { assert, describe, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { zstdCompressSync, zstdDecompressSync } from "node:zlib"
import { afterAll } from "vitest"
import * as BackupFile from "../../src/backup/BackupFile.ts"
import * as Restore from "../../src/backup/Restore.ts"

const folder = mkdtempSync(join(tmpdir(), "rookery-backup-"))
afterAll(() => rmSync(folder, { recursive: true }))

const layout = {
  schema: "9999_future",
  tables: [{ name: "posts", columns: ["text"] }],
  partitions: [],
  sequences: [],
  functions: [],
  triggers: []
}
const key = `ab/7-${"ab".repeat(16)}-original.webp`
const entries: ReadonlyArray<BackupFile.Entry> = [
  { kind: "header", header: { createdAt: "2026-01-01T00:00:00.000Z", hasPictures: true, layout } },
  { kind: "rows", table: "posts", json: JSON.stringify([["heron\t\n"], ["🐦".repeat(200_000)]]) },
  { kind: "picture", key, bytes: randomBytes(300_000) }
]
const encoded = Effect.map(
  Stream.runCollect(BackupFile.encode(Stream.fromIterable(entries))),
  (chunks) => Buffer.concat(chunks)
)

const fileWith = (bytes: Uint8Array | string): string => {
  writeFileSync(join(folder, "backup"), bytes)
  return join(folder, "backup")
}

describe("the file of a backup", () => {
  it.live("gives back what was written", () =>
    Effect.gen(function*() {
      assert.deepStrictEqual(yield* Stream.runCollect(BackupFile.read(fileWith(yield* encoded), () => {})), entries)
    }))

  it.live("is refused with a reason if it is cut, changed, foreign or too new", () =>
    Effect.gen(function*() {
      const whole = yield* encoded
      const changed = (from: string | RegExp, to: string) =>
        zstdCompressSync(zstdDecompressSync(whole).toString().replace(from, to))
      const cases: ReadonlyArray<readonly [Uint8Array | string, string]> = [
        ["", "is damaged"],
        ["PGDMP, a dump of another tool", "is not a backup"],
        [whole.subarray(0, 150_000), "is damaged"],
        [whole.with(150_000, whole[150_000]! ^ 1), "is damaged"],
        [changed("heron", "egret"), "checksum is wrong"],
        [changed(/end\tsha256\t\w{64}\n/, ""), "end is missing"],
        [changed(key, "../../passwd"), "invalid line"],
        [changed("backup\t1", "backup\t4"), "a newer Rookery wrote"],
        [whole, "9999_future of a newer Rookery"]
      ]
      for (const [bytes, reason] of cases) {
        assert.include((yield* Effect.flip(Restore.check(fileWith(bytes), () => {}))).message, reason)
      }
    }))
})
