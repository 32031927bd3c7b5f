/**
 * Finds the lines of a JSON text's keys and of its first error. `JSON.parse` names no line for some errors, quotes text
 * that may be secret, and silently keeps the last of two equal keys.
 */

/** The way to a value: keys of objects and positions in arrays. */
export type Path = ReadonlyArray<PropertyKey>

export interface Place {
  readonly path: Path
  readonly line: number
}

/** The message never quotes a value. */
export class JsonError extends Error {}

const DEPTH_MAX = 32
/** A string, a sign, or any other word. */
const token = /"(?:[^"\\\r\n]|\\.)*"|[{}[\],:]|[^ \t\r\n{}[\],:]+|\r\n?|\n/g

const valueOf = (word: string): unknown => {
  try {
    return JSON.parse(word)
  } catch {
    return undefined
  }
}

const hintFor = (word: string): string => {
  if (word === "") return ", but the file ends"
  if (/^(?:\/[/*]|#)/.test(word)) return "; JSON has no comments"
  if (/^['‘“”„]/.test(word)) return '; only straight double quotes (") are allowed'
  if (word.startsWith('"') && valueOf(word) === undefined) {
    return '; close the text with ", and write a backslash as \\\\'
  }
  return /^\s/.test(word) ? "; there is an unusual space, such as a no-break space" : ""
}

/** Returns where each value is. Throws {@link JsonError} if the text is not JSON, or if an object has a key twice. */
export const placesIn = (text: string): ReadonlyArray<Place> => {
  const words = text.matchAll(token)
  const places: Array<Place> = []
  let word = ""
  let line = 1
  const advance = (): void => {
    let breaks = 0
    while (/^[\r\n]/.test(word = words.next().value?.[0] ?? "")) breaks++
    if (word !== "") line += breaks
  }
  const fail = (problem: string): never => {
    throw new JsonError(`line ${line} is not valid JSON: ${problem}`)
  }
  const expected = (what: string): never => fail(`expected ${what}${hintFor(word)}`)
  const skip = (sign: string): boolean => {
    if (word !== sign) return false
    advance()
    return true
  }

  const readItems = (end: string, readItem: (index: number) => void): void => {
    for (let index = 0; !skip(end); index++) {
      const before = line
      if (index > 0 && !skip(",")) expected(`a comma or ${end}`)
      if (word === end) {
        line = before
        fail(`remove the comma before ${end}`)
      }
      readItem(index)
    }
  }

  const readObject = (path: Path): void => {
    const lines = new Map<string, number>()
    readItems("}", () => {
      const key = valueOf(word)
      if (typeof key !== "string") return expected("a key in double quotes")
      if (lines.has(key)) throw new JsonError(`line ${line}: the key ${word} is in line ${lines.get(key)} too`)
      lines.set(key, line)
      advance()
      if (!skip(":")) expected("a colon")
      readValue([...path, key])
    })
  }

  const readValue = (path: Path): void => {
    if (path.length > DEPTH_MAX) fail("it is nested too deeply")
    places.push({ path, line })
    if (skip("{")) readObject(path)
    else if (skip("[")) readItems("]", (index) => readValue([...path, index]))
    else if (valueOf(word) === undefined) expected("a value")
    else advance()
  }

  advance()
  readValue([])
  if (word !== "") expected("the end of the file")
  return places
}
