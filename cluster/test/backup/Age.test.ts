import { assert, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { zstdCompressSync, zstdDecompressSync } from "node:zlib"
import { afterAll } from "vitest"
import * as Age from "../../src/backup/Age.ts"
import * as BackupFile from "../../src/backup/BackupFile.ts"
import * as Source from "../../src/backup/Source.ts"

const folder = mkdtempSync(join(tmpdir(), "rookery-age-"))
afterAll(() => rmSync(folder, { recursive: true }))

const fileWith = (name: string, bytes: Uint8Array | string): string => {
  writeFileSync(join(folder, name), bytes)
  return join(folder, name)
}

const layout = { schema: "0001", tables: [], partitions: [], sequences: [], functions: [], triggers: [] }
const entries: ReadonlyArray<BackupFile.Entry> = [
  { kind: "header", header: { createdAt: "2026-01-01T00:00:00.000Z", hasPictures: true, layout } },
  { kind: "picture", key: `ab/7-${"ab".repeat(16)}-original.webp`, bytes: randomBytes(600_000) }
]
const plain = BackupFile.encode(Stream.fromIterable(entries))
const bytesOf = (stream) => Effect.map(Stream.runCollect<Uint8Array, Error, never>(stream), (all) => Buffer.concat(all))
const reasonOf = (effect) => Effect.map(Effect.flip<unknown, Error, never>(effect), ({ message }) => message)

it.live("an encrypted backup opens with each of its keys, however the key's file was saved, and with no other", () =>
  Effect.gen(function*() {
    const [first, second, other] = ["first", "second", "other"].map((name) => join(folder, name))
    const publicKeys = yield* Effect.forEach([first, second, other], Age.writeNewKey)
    assert.strictEqual(statSync(first).mode & 0o777, 0o600)
    assert.include(yield* reasonOf(Age.writeNewKey(first)), "a file has that name")
    const encrypted = yield* bytesOf((yield* Age.encrypterOf(publicKeys.slice(0, 2)))(BackupFile.checking(plain)))
    const open = (key: string, bytes: Uint8Array = encrypted) =>
      Effect.flatMap(
        Age.decrypterOf(key),
        (decrypt) => Stream.runCollect(BackupFile.read(decrypt(Source.ofFile(fileWith("backup", bytes))), () => {}))
      )

    const text = readFileSync(first, "utf8")
    const windows = fileWith("windows", Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le"))
    for (const key of [first, second, windows]) assert.deepStrictEqual(yield* open(key), entries)
    assert.deepStrictEqual(yield* open(first, yield* bytesOf(plain)), entries)

    assert.include(yield* reasonOf(BackupFile.check(fileWith("backup", encrypted), () => {})), "add --identity")
    assert.include(yield* reasonOf(open(other)), "is encrypted for another key")
    assert.include(yield* reasonOf(open(fileWith("public", publicKeys[0]))), "has no private key")
    const mistyped = fileWith("mistyped", `${text.trim()}Q`)
    assert.strictEqual(yield* reasonOf(open(mistyped)), `a private key in ${mistyped} has a typing error`)
    assert.include(yield* reasonOf(Age.encrypterOf([`age1${"q".repeat(58)}`])), "has a typing error")
    for (
      const damaged of [encrypted.subarray(0, -1), encrypted.subarray(0, 60), encrypted.with(1e5, ~encrypted[1e5])]
    ) {
      assert.include(yield* reasonOf(open(first, damaged)), "is damaged")
    }
  }))

it.live("a stream that a restore would refuse, or that fails, gets no end", () =>
  Effect.gen(function*() {
    const encrypt = yield* Age.encrypterOf([yield* Age.writeNewKey(join(folder, "key"))])
    const whole = yield* bytesOf(plain)
    const changed = zstdCompressSync(zstdDecompressSync(whole).toString().replace("2026", "2025"))
    const failing = Stream.concat(Stream.succeed(whole.subarray(0, 1_000)), Stream.fail(new Error("the rows end")))
    for (
      const [stream, reason] of [
        [Stream.succeed(changed), "its checksum is wrong"],
        [Stream.succeed(whole.subarray(0, 300_000)), "is damaged"],
        [failing, "the rows end"]
      ] as const
    ) assert.include(yield* reasonOf(bytesOf(encrypt(BackupFile.checking(stream)))), reason)
  }))
