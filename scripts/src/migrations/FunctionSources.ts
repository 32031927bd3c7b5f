/** Reads the SQL functions and triggers from the `functions.sql` of each feature. */
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "./Files.ts"
import { constants } from "./SqlConstants.ts"

export interface Definition {
  /** File and line, for errors. */
  readonly location: string
  /** One `CREATE FUNCTION` or `CREATE TRIGGER`. */
  readonly text: string
}

/** Replaces names such as `:notification.mention` with their numbers. */
const withNumbers = (text: string, location: string): string =>
  text.replace(/(?<![:\w]):([a-zA-Z]+)\.([\w.]+)/g, (name, family: string, member: string) => {
    const value = constants[family]?.[member]
    if (value === undefined) throw new Error(`${location}: SqlConstants.ts does not have ${name}`)
    return String(value)
  })

/** A definition begins with `CREATE` in the first column, so the bodies of functions must be indented. */
export const parse = (file: string, source: string): Array<Definition> => {
  let line = 1
  return source.split(/^(?=CREATE )/m).flatMap((text) => {
    const location = `${file}:${line}`
    line += text.split("\n").length - 1
    if (/^CREATE (?:FUNCTION|TRIGGER|CONSTRAINT TRIGGER) /.test(text)) {
      return [{ location, text: withNumbers(text, location) }]
    }
    if (text.split("\n").every((line) => line.trim() === "" || line.startsWith("--"))) return []
    throw new Error(`${location}: write only CREATE FUNCTION and CREATE TRIGGER here, and the rest in a migration`)
  })
}

export const read = (): Array<Definition> =>
  globSync("packages/*/src/**/functions.sql", { cwd: root })
    .flatMap((file) => parse(file, readFileSync(join(root, file), "utf8")))
