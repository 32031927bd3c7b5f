/** Reads text files line by line, for programs written against earlier releases. Rookery uses `TableFile.ts`. */
import { chunksOf } from "./TableFile.ts"

export { attempt } from "./TableFile.ts"

/** Longer lines are cut off here, so that they do not fill the memory. */
const LINE_MAX = 4096

interface Line {
  /** From 1. */
  readonly line: number
  readonly text: string
}

/** Yields all lines, without their ends. `onChunk` gets the unpacked content. */
export async function* readLines(file: string, onChunk?: (chunk: Buffer) => void): AsyncGenerator<Line> {
  let line = 0
  let rest = ""
  for await (const chunk of chunksOf(file)) {
    onChunk?.(chunk)
    // Latin-1, since comments may have any encoding and digits are the same in all of them.
    const parts = (rest + chunk.toString("latin1")).split("\n")
    rest = (parts.pop() ?? "").slice(0, LINE_MAX)
    for (const text of parts) yield { line: ++line, text: text.slice(0, LINE_MAX) }
  }
  if (rest !== "") yield { line: ++line, text: rest }
}

/** Returns the next items, at most `count`. None at the end. */
export const take = async <A>(source: AsyncGenerator<A>, count: number): Promise<Array<A>> => {
  const items: Array<A> = []
  while (items.length < count) {
    const next = await source.next()
    if (next.done === true) break
    items.push(next.value)
  }
  return items
}
