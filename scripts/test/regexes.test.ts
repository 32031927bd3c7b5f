/** Tests that the check finds slow patterns everywhere in the source code, and accepts good ones. */
import { assert, describe, it } from "@effect/vitest"
import { checkRegexes } from "../src/regexes/Check.ts"

const problemsOf = async (path: string, ...lines: ReadonlyArray<string>) =>
  (await checkRegexes([{ path, text: lines.join("\n") }])).problems

const code = "packages/domain/src/Some.ts"
const test = "packages/domain/test/Some.test.ts"

describe("the check of regular expressions", () => {
  it("shows the place, a slow text, and what to do", async () => {
    const [problem = "", ...more] = await problemsOf(code, "const fine = /^[a-z]+$/", "const bad = /^(a+)+$/")
    assert.lengthOf(more, 0)
    assert.match(problem, /^packages\/domain\/src\/Some\.ts:2: /)
    assert.include(problem, "exponential")
    assert.include(problem, "'a'.repeat(")
    assert.include(problem, "plain string functions")
  })

  it("checks patterns that are built from constants", async () => {
    const names = 'const names = "[a-z0-9_]+(?:[a-z0-9_.-]*[a-z0-9_])?"'
    assert.lengthOf(
      await problemsOf(code, names, "const sign = /@/", 'new RegExp(`${sign.source}(${names})(?![a-z0-9_@])`, "giu")'),
      1
    )
    assert.lengthOf(await problemsOf(code, names, "RegExp(names)"), 0)
  })

  it("follows constants into other modules", async () => {
    const using = (from: string) => `import * as Parts from "${from}"\nnew RegExp(\`^(\${Parts.word})+$\`)`
    const { problems } = await checkRegexes([
      { path: "packages/domain/src/Parts.ts", text: 'const letter = "a"\nexport const word = `${letter}+`' },
      { path: code, text: using("./Parts.ts") },
      { path: "packages/front/src/Other.ts", text: using("@rookery/domain/Parts") }
    ])
    assert.deepStrictEqual(problems.map((problem) => problem.includes("exponential")), [true, true])
  })

  it("refuses patterns in code that are built at run time", async () => {
    const [problem = ""] = await problemsOf(code, "export const find = (name: string) => new RegExp(`^${name}$`)")
    assert.include(problem, "built at run time")
  })

  it("accepts slow patterns in tests, but not exponential ones", async () => {
    assert.lengthOf(await problemsOf(test, "/x[^]*y[^]*z/.test(output)", "new RegExp(`^runner ${port}`)"), 0)
    assert.lengthOf(await problemsOf(code, "/x[^]*y[^]*z/.test(output)"), 1)
    for (const pattern of ["^(a+)+$", "^(?:a|a)*$", "^(a|aa){2,}$"]) {
      assert.lengthOf(await problemsOf(test, `/${pattern}/.test(output)`), 1, pattern)
    }
  })

  it("remembers only linear patterns, and judges a pattern again when it changes", async () => {
    const { linear } = await checkRegexes([{ path: code, text: "[/^a+$/, /^(a+)+$/]" }, { path: test, text: "/a+$/" }])
    assert.lengthOf(linear, 1)
    const again = await checkRegexes([{ path: code, text: "[/^a+$/, /^(a+)+$/, /a+$/]" }], new Set(linear))
    assert.deepStrictEqual([again.linear, again.problems.length], [linear, 2])
  })
})
