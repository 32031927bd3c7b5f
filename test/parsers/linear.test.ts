/**
 * Tests that every parser takes linear time. This is the project's only test that measures CPU time. A text that is
 * eight times as long may take twenty times as long. With quadratic time it would take 64 times as long.
 */
import { assert, describe, it } from "@effect/vitest"
import { growthOf } from "./Growth.ts"
import { hostileTexts } from "./HostileTexts.ts"
import { type Parser, parsers } from "./Parsers.ts"
import { routeParsers } from "./Routes.ts"

const lengthRatio = 8
const timeRatioMax = 20

/** Describes a text for which the parser is too slow; undefined if its time is linear. */
const problemOf = async ({ lengthMax, read }: Parser, name: string): Promise<string | undefined> => {
  const [small, large] = [lengthMax / lengthRatio, lengthMax].map((length) => hostileTexts[name]!(Math.floor(length)))
  const growth = await growthOf(() => read(small!), () => read(large!), timeRatioMax)
  if (growth === undefined || growth.large <= timeRatioMax * growth.small) return undefined
  return `${name}: ${growth.small.toFixed(2)} ms for ${small!.length} characters, ${growth.large.toFixed(2)} ms for ${
    large!.length
  }`
}

describe("the time to parse a text grows linearly", () => {
  for (const parser of [...parsers, ...routeParsers]) {
    it(`of ${parser.name}`, { timeout: 240_000 }, async () => {
      const problems: Array<string> = []
      for (const name of Object.keys(hostileTexts)) {
        problems.push(...[await problemOf(parser, name)].filter((one) => one !== undefined))
      }
      assert.deepStrictEqual(problems, [])
    })
  }
})
