/** Reads the code of the manual's pages, so that tests run what people read. `Terminal.ts` runs it. */
import { assert } from "@effect/vitest"
import { readFileSync } from "node:fs"
import { join, resolve } from "node:path"

export const checkout = join(import.meta.dirname, "../..")

interface Block {
  /** The nearest heading above it, of any level. */
  readonly heading: string
  readonly language: string
  readonly text: string
}

/** Splits a page into its fenced blocks, and the code within its prose. */
export const parse = (page: string) => {
  const blocks: Array<Block> = []
  const prose: Array<string> = []
  let heading = ""
  let inside: { readonly language: string; readonly lines: Array<string> } | undefined
  for (const line of page.split("\n")) {
    const isFence = ["```", "~~~"].some((fence) => line.trimStart().startsWith(fence))
    if (inside === undefined && isFence) {
      inside = { language: line.trim().slice(3), lines: [] }
    } else if (inside === undefined) {
      if (line.startsWith("#")) heading = line.slice(line.indexOf(" ") + 1)
      prose.push(line)
    } else if (isFence) {
      blocks.push({ heading, language: inside.language, text: inside.lines.join("\n") })
      inside = undefined
    } else {
      inside.lines.push(line)
    }
  }
  return { blocks, inline: prose.join(" ").split("`").filter((_, at) => at % 2 === 1) }
}

/** The commands of a shell block, one in each line, without comments. */
export const commandsOf = (block: string): ReadonlyArray<string> =>
  block.replaceAll("\\\n", "").split("\n").map((line) => ` ${line}`.split(" # ")[0]!.trim())
    .filter((line) => line !== "")

/** `path` starts at the checkout, or is absolute. */
export const read = (path: string): string => readFileSync(resolve(checkout, path), "utf8")

/**
 * Opens a page whose blocks a test takes one by one. `replacements` puts the test's addresses and folders in the place
 * of those of the page.
 */
export const open = (path: string, replacements: Readonly<Record<string, string>> = {}) => {
  const text = Object.entries(replacements).reduce((page, [from, to]) => page.replaceAll(from, to), read(path))
  const { blocks: left, inline } = parse(text)
  return {
    /** The next block under a heading. */
    take: (heading: string, language = "sh"): string => {
      const at = left.findIndex((block) => block.heading === heading && block.language === language)
      assert.isAtLeast(at, 0, `${path} lacks a block of "${language}" under "${heading}"`)
      return left.splice(at, 1)[0]!.text
    },
    /** The first code within the prose that contains `part`. */
    inline: (part: string): string =>
      inline.find((code) => code.includes(part)) ?? assert.fail(`${path} has no code with "${part}"`),
    assertAllTaken: (): void => assert.deepStrictEqual(left, [], `no test runs these blocks of ${path}`)
  }
}

export type Page = ReturnType<typeof open>

/** The commands in all shell blocks under a heading. */
export const commandsIn = (path: string, heading: string): ReadonlyArray<string> => {
  const blocks = parse(read(path)).blocks.filter((block) => block.heading === heading && block.language === "sh")
  assert.isNotEmpty(blocks, `${path} has no commands under "${heading}"`)
  return blocks.flatMap(({ text }) => commandsOf(text))
}
