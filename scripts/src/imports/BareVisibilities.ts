/**
 * The rule that only `Audience.ts` and `AudienceSql.ts` know how a post's audience is stored. It reads text, since most
 * numbers would be in SQL.
 */

const owners = new Set([
  "packages/domain/src/posts/Audience.ts",
  "packages/store/src/posts/AudienceSql.ts",
  "packages/store/src/posts/audience/functions.sql"
])

/** Migrations never change, and tests write rows as earlier releases did. */
const isChecked = (path: string): boolean =>
  (path.startsWith("packages/") || path.startsWith("cluster/")) && !owners.has(path) &&
  !path.includes("/migrations/") && !path.includes("/test/")

/** The web app and the reference model know only what clients see, where `direct` has one meaning. */
const knowsStorage = (path: string): boolean =>
  !path.startsWith("packages/web/") && !path.startsWith("packages/testkit/")

/** Operators, and words that may stand between a visibility and the value that it is compared with or set to. */
const comparisons = new Set("= == === != !== <> < <= > >= := : in between when distinct".split(" "))
const fillers = new Set("( ) [ { $ ' \" :: not is from any all array smallint int integer".split(" "))

const tokenPattern = /\w+|[<>=!:]+|\S/g

const isNumber = (token: string): boolean => token[0]! >= "0" && token[0]! <= "9"

/** Returns the value that `tokens` compare with, after a visibility. Of `${a ? 2 : 1}` it returns the first number. */
const valueAfter = (tokens: ReadonlyArray<string>): string | undefined => {
  const [operator = "", ...rest] = tokens.filter((token) => !fillers.has(token))
  const isJsonKey = operator === "," && tokens[0] === "'"
  if (!comparisons.has(operator) && !isJsonKey) return undefined
  const isInterpolated = tokens[1] === "$" && rest.includes("}")
  return (isInterpolated ? rest.slice(0, rest.indexOf("}")).find(isNumber) : undefined) ?? rest[0]
}

/** Returns the value in `3 = p.visibility` or `3 AS visibility`. `tokens` end before the word. */
const valueBefore = (tokens: ReadonlyArray<string>): string | undefined => {
  const [operator = "", value] = tokens.slice(0, tokens.at(-1) === "." ? -2 : undefined)
    .filter((token) => !fillers.has(token)).reverse()
  return operator === "as" || (operator !== ":" && comparisons.has(operator)) ? value : undefined
}

/** Most tokens on each side of the word that can belong to its comparison. */
const reach = 14

/** Returns a problem for each visibility that meets a number, or is compared with `direct`. */
export const bareVisibilityProblems = (path: string, text: string): Array<string> => {
  if (!isChecked(path) || !text.includes("visibility")) return []
  const matches = [...text.matchAll(tokenPattern)]
  const tokens = matches.map(([token]) => token.toLowerCase())
  return matches.flatMap(({ index }, at) => {
    if (tokens[at] !== "visibility") return []
    const after = tokens.slice(at + 1, at + 1 + reach)
    const values = [valueAfter(after), valueBefore(tokens.slice(Math.max(0, at - reach), at))]
    const problem = values.some((value) => value !== undefined && isNumber(value))
      ? "a visibility is no bare number: use AudienceSql.ts or Audience.ts, or their SQL functions"
      : values.includes("direct") && after[0] !== ":" && knowsStorage(path)
      ? "`direct` is also stored for a private group's post: ask Audience.ts"
      : undefined
    return problem === undefined ? [] : [`${path}:${text.slice(0, index).split("\n").length}: ${problem}`]
  })
}
