import { expect, test } from "vitest"
import { withRegion } from "../src/words/Grammar.ts"
import { english, languages } from "../src/words/Words.ts"

type Text = string | ((...values: ReadonlyArray<unknown>) => string)

const textsOf = (words: object, path = ""): ReadonlyArray<readonly [path: string, text: Text]> =>
  Object.entries(words).flatMap(([key, value]: [string, object | Text]) =>
    typeof value === "object" ? textsOf(value, `${path}${key}.`) : [[`${path}${key}`, value] as const]
  )

/** Texts take a name or a number, and then perhaps a number. Two take a list of names. */
const fill = (path: string, text: Text, value: string | number, count: number): string =>
  typeof text === "string"
    ? text
    : text(["relations.familiar", "relations.connectedThrough"].includes(path) ? [String(value)] : value, count)

/**
 * Whether a text shows its name or number. Some languages format numbers, which would turn a name into "not a number".
 */
const showsValue = (path: string, text: Text): boolean =>
  fill(path, text, "Ada", 2).includes("Ada") || fill(path, text, 5, 2) !== fill(path, text, 7, 2)

/** The English texts of areas load with the code that uses them. */
const englishAreas = async (names: ReadonlyArray<string>): Promise<object> =>
  Object.fromEntries(
    await Promise.all(names.map(async (name) => [name, (await import(`../src/words/en/${name}.ts`))[name]]))
  )

test.each(languages)("$name has a text for every number, and names whom English names", async ({ load }) => {
  const words = await load()
  const texts = new Map(textsOf({ ...english.words, areas: await englishAreas(Object.keys(words.areas ?? {})) }))
  const wrong = textsOf(words).filter(([path, text]) => {
    const isEmpty = [0, 1, 2, 5, 21, 1_000_000].some((count) => fill(path, text, count, count).trim() === "")
    return isEmpty || showsValue(path, text) !== showsValue(path, texts.get(path)!)
  })
  expect(wrong.map(([path]) => path)).toEqual([])
})

test.each([
  ["zh", ["zh-CN", "zh"], "zh-CN"],
  ["zh", ["zh-Hans"], "zh-Hans"],
  ["zh", ["zh-TW", "zh-Hant-HK"], "zh"],
  ["en", ["en-US@posix", "en-GB"], "en-GB"]
])("%s in a browser that prefers %j has the formats of %s", (language, preferred, expected) => {
  expect(withRegion(language, preferred)).toBe(expected)
})
