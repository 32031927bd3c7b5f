/** Gives bytes to the parsers that read files. */
import * as GraphSource from "@rookery/cluster/admin/graph/GraphSource"
import * as ScoresFile from "@rookery/cluster/admin/graph/ScoresFile"
import { mkdtempDisposable, writeFile } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

export const withFile = async <A>(content: Buffer, read: (path: string) => Promise<A>): Promise<A> => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "rookery-parsers-"))
  const path = join(folder.path, "input")
  await writeFile(path, content)
  return await read(path)
}

export const readGraph = (content: Buffer): Promise<unknown> => withFile(content, GraphSource.read)

export const readScores = (content: Buffer): Promise<unknown> => withFile(content, ScoresFile.read)
