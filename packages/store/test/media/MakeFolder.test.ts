import { assert, describe, it } from "@effect/vitest"
import { mkdtemp, rm, stat, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { makeFolder } from "../../src/media/MakeFolder.ts"

const failure = (path: string) => makeFolder(path).then(() => "made", (error: NodeJS.ErrnoException) => error.code)

describe("makeFolder", () => {
  it("creates missing parents, also with concurrent calls, and does nothing for an existing folder", async () => {
    const top = await mkdtemp(join(tmpdir(), "rookery-folders-"))
    try {
      const deep = join(top, "a", "b", "c")
      await Promise.all(Array.from({ length: 10 }, () => makeFolder(deep)))
      await makeFolder(deep)
      assert.isTrue((await stat(deep)).isDirectory())
    } finally {
      await rm(top, { recursive: true })
    }
  })

  it("reports the reason if a file is in the way or nothing can be created", async () => {
    const top = await mkdtemp(join(tmpdir(), "rookery-folders-"))
    try {
      await writeFile(join(top, "file"), "")
      assert.strictEqual(await failure(join(top, "file")), "EEXIST")
      assert.strictEqual(await failure(join(top, "file", "x")), "EEXIST")
      if (process.platform === "linux") assert.strictEqual(await failure("/proc/rookery/data"), "ENOENT")
    } finally {
      await rm(top, { recursive: true })
    }
  })
})
