import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as Manifest from "../../src/backup/site/Manifest.ts"

const site: Manifest.Manifest = {
  createdAt: "2027-01-01T00:00:00.000Z",
  datacenters: [{ name: "a", site: "main", machines: { first: 0, last: 15 } }],
  parts: [{
    cell: "a",
    file: "a-1.backup",
    createdAt: "2027-01-01T00:00:00.100Z",
    shardsPerGroup: 7,
    fingerprint: null
  }],
  files: [{ path: "site/a/cell.env", text: "PORT=8081\n" }]
}

const readAfter = Effect.fnUntraced(function*(change: (text: string) => string | Buffer, written = site) {
  const folder = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "rookery-manifest-"))),
    (path) => Effect.sync(() => rmSync(path, { recursive: true }))
  )
  const file = join(folder, Manifest.names.complete)
  yield* Effect.promise(() => Manifest.write(file, written))
  writeFileSync(file, change(readFileSync(file, "utf8")))
  return yield* Manifest.read(Manifest.fileOf(folder))
})

it.effect("the manifest of a site means the same after an editor has saved it", () =>
  Effect.forEach([
    (text: string) => `\uFEFF${text.replaceAll("\n", "\r\n")}`,
    (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le"),
    (text: string) =>
      JSON.stringify(JSON.parse(text.replace('"first": 0,', "").replace('"last": 15', '"last": 15, "first": 0')))
  ], (change) => Effect.map(readAfter(change), (found) => assert.deepEqual(found, site))))

it.effect("a manifest that is damaged, newer, or names a file outside its folder is refused", () =>
  Effect.forEach(
    [
      [readAfter((text) => text.slice(0, -20)), "is damaged, or is not the backup of a site"],
      [readAfter((text) => text.replace("8081", "8082")), "its checksum is wrong"],
      [readAfter((text) => text.replace('backup": 1', 'backup": 2')), "a newer Rookery"],
      [readAfter(String, { ...site, files: [{ path: "site/../../x", text: "" }] }), "invalid content"],
      [readAfter(String, { ...site, parts: [{ ...site.parts[0], file: "../a.backup" }] }), "invalid content"]
    ] as const,
    ([read, says]) => Effect.map(Effect.flip(read), ({ message }) => assert.include(message, says))
  ))
