/** Completion follows the rules by which the server reads a post. */
import { assert, describe, it } from "@effect/vitest"
import { complete, typedAt } from "../src/write/suggestions/Completion.ts"

describe("completion in many scripts", () => {
  it("begins where a mention or hashtag may begin", () => {
    const cases: ReadonlyArray<readonly [before: string, found: string | undefined]> = [
      ["多谢@b", "b"],
      ["同意//@b", "b"],
      ["こんにちは＠b", "b"],
      ["今晚#中", "中"],
      ["#20", "20"],
      ["#col·", "col·"],
      ["#ශ්\u200d", "ශ්\u200d"],
      ["今晚#中秋#赏", undefined],
      ["邮箱ada@b", undefined],
      ["#ada's", undefined],
      ["https://site.example/東京#章", undefined]
    ]
    assert.deepStrictEqual(cases.map(([before]) => [before, typedAt(before, before.length)?.text]), cases)
  })

  it("closes a hashtag that has a space or was closed", () => {
    assert.strictEqual(complete("今天#北", typedAt("今天#北", 4)!, "北京 马拉松").text, "今天#北京 马拉松# ")
    assert.strictEqual(complete("#中#赏月", typedAt("#中#赏月", 2)!, "中秋").text, "#中秋# 赏月")
  })
})
