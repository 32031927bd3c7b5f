/** Files for the tests of one test file. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll } from "vitest"

type Content = string | Uint8Array

/** Call it outside of tests. */
export const useFiles = () => {
  const root = mkdtempSync(join(tmpdir(), "rookery-files-"))
  afterAll(() => rmSync(root, { recursive: true }))
  let made = 0
  const folderWith = (files: Readonly<Record<string, Content>>): string => {
    const folder = join(root, String(made++))
    mkdirSync(folder)
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
    return folder
  }
  return { folderWith, fileWith: (content: Content): string => join(folderWith({ table: content }), "table") }
}
