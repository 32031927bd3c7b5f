import { expect, it } from "@effect/vitest"
import * as ProgressBar from "../../src/admin/ProgressBar.ts"

/** Returns what a step of 12 seconds writes. */
const outputOf = (isTTY: boolean): string => {
  let [output, now] = ["", 1_000_000]
  const out = { isTTY, write: (text: string) => output += text } as unknown as NodeJS.WriteStream
  const bar = ProgressBar.start("posts", 12, 0, out, () => now)
  for (let done = 1; done <= 12; done++) {
    now += 1_000
    bar.at(done)
  }
  bar.end()
  return output
}

it("draws a bar in a terminal, and writes a few plain lines into a pipe", () => {
  expect(outputOf(true)).toMatch(/\rposts █+ 100 %/)
  expect(outputOf(false)).toBe("posts 83 %\nposts 100 %\n")
})
