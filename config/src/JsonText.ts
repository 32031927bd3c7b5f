/**
 * Finds the lines of a JSON text's keys and of its first error. `JSON.parse` names no line for some errors, quotes text
 * that may be secret, and silently keeps the last of two equal keys.
 */
import { printParseErrorCode, visit } from "jsonc-parser"

/** The way to a value: keys of objects and positions in arrays. */
export type Path = ReadonlyArray<PropertyKey>

export interface Place {
  readonly path: Path
  readonly line: number
}

/** The message never quotes a value. */
export class JsonError extends Error {}

/** The parser is recursive. */
const DEPTH_MAX = 32

const problems: Record<ReturnType<typeof printParseErrorCode>, string> = {
  InvalidSymbol: 'expected a key or a value; text needs straight double quotes ("), and spaces must be plain',
  InvalidNumberFormat: "a number is malformed",
  PropertyNameExpected: "expected a key in double quotes; no comma may stand before }",
  ValueExpected: "expected a value; no comma may stand before ]",
  ColonExpected: "expected a colon",
  CommaExpected: "expected a comma",
  CloseBraceExpected: "expected }",
  CloseBracketExpected: "expected ]",
  EndOfFileExpected: "expected the end of the file",
  InvalidCommentToken: "JSON has no comments",
  UnexpectedEndOfComment: "JSON has no comments",
  UnexpectedEndOfString: 'close the text with "',
  UnexpectedEndOfNumber: "a number is malformed",
  InvalidUnicode: "write a backslash as \\\\",
  InvalidEscapeCharacter: "write a backslash as \\\\",
  InvalidCharacter: "a text has a tab or another control character",
  "<unknown ParseErrorCode>": "its syntax is wrong"
}

/** Returns where each value is. Throws {@link JsonError} if the text is not JSON, or if an object has a key twice. */
export const placesIn = (text: string): ReadonlyArray<Place> => {
  const places: Array<Place> = []
  const keyLines = new Map<string, number>()
  // The parser counts lines from 0.
  const addPlace = (_offset: number, _length: number, line: number, _column: number, pathOf: () => Path): void => {
    const path = pathOf()
    if (path.length > DEPTH_MAX) throw new JsonError(`line ${line + 1} is not valid JSON: it is nested too deeply`)
    places.push({ path, line: line + 1 })
  }
  visit(
    text,
    {
      onObjectBegin: addPlace,
      onArrayBegin: addPlace,
      onLiteralValue: (_value, ...position) => addPlace(...position),
      onObjectProperty: (key, _offset, _length, line, _column, pathOf) => {
        const id = JSON.stringify([...pathOf(), key])
        const earlier = keyLines.get(id)
        if (earlier !== undefined) {
          throw new JsonError(`line ${line + 1}: the key "${key}" is in line ${earlier} too`)
        }
        keyLines.set(id, line + 1)
      },
      onError: (code, _offset, _length, line) => {
        throw new JsonError(`line ${line + 1} is not valid JSON: ${problems[printParseErrorCode(code)]}`)
      }
    },
    { disallowComments: true }
  )
  return places
}
