/** Tests the file that a running program leaves for the CLI. */
import { assert, describe, it } from "@effect/vitest"
import * as SingleProcessFile from "@rookery/cluster/local/SingleProcessFile"
import { mkdtemp, rm, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

const inFolder = async (use: (folder: string) => Promise<void>): Promise<void> => {
  const folder = await mkdtemp(join(tmpdir(), "rookery-state-"))
  try {
    await use(folder)
  } finally {
    await rm(folder, { recursive: true })
  }
}

const entry = { pid: process.pid, postgresUrl: "postgres://127.0.0.1/x", url: "http://127.0.0.1:1" }

describe("a state file", () => {
  it("describes a program until it is removed", () =>
    inFolder(async (folder) => {
      assert.isUndefined(await SingleProcessFile.read(folder))
      await SingleProcessFile.write(folder, entry)
      assert.deepStrictEqual(await SingleProcessFile.read(folder), entry)
      await SingleProcessFile.remove(folder)
      assert.isUndefined(await SingleProcessFile.read(folder))
    }))

  it("is named in the error if it is damaged", () =>
    inFolder(async (folder) => {
      for (const text of ["{", '{"pid": 1}', ""]) {
        await writeFile(join(folder, "one.json"), text)
        const failure = await SingleProcessFile.read(folder).then(() => undefined, String)
        assert.include(failure, join(folder, "one.json"))
      }
    }))
})
