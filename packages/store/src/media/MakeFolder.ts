/** Creates folders with their parents. */
import { mkdir, stat } from "node:fs/promises"
import { dirname, resolve } from "node:path"

const isFolder = (path: string): Promise<boolean> => stat(path).then((found) => found.isDirectory(), () => false)

/**
 * Works like `mkdir -p`, and rejects with the system's error. Node 24's own `recursive` option loops forever if the
 * parent exists but nothing can be created in it, as in /proc.
 */
export const makeFolder = async (path: string): Promise<void> => {
  const folder = resolve(path)
  if (await isFolder(folder)) return
  const parent = dirname(folder)
  if (parent !== folder) await makeFolder(parent)
  await mkdir(folder).catch(async (error: unknown) => {
    // Another process may have created it at the same time.
    if (!(await isFolder(folder))) throw error
  })
}
