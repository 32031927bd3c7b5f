import { assert, describe, it } from "@effect/vitest"
import { execFile } from "node:child_process"
import { promisify } from "node:util"
import sharp from "sharp"
import * as Processor from "../../../src/features/media/pictures/Processor.ts"

const source = (path: string) => JSON.stringify(new URL(`../../../src/features/${path}`, import.meta.url).href)

const script = `
import { Effect } from "effect"
import { draw } from ${source("accounts/DefaultAvatar.ts")}
import { prepare } from ${source("media/pictures/Picture.ts")}
const avatar = await draw(7)
const { reason } = await Effect.runPromise(Effect.flip(prepare(avatar, 1e6)))
const hasSharp = process.report.getReport().sharedObjects.some((file) => file.includes("sharp"))
console.log(JSON.stringify({ avatar: avatar.toString("base64"), reason, hasSharp }))`

describe("a processor without x86-64-v2", () => {
  it("is recognised by its flags", () => {
    const kvm64 = "processor\t: 0\nflags\t\t: fpu sse sse2 lm pni cx16 lahf_lm\n"
    assert.deepStrictEqual(Processor.missingIn(kvm64), ["popcnt", "ssse3", "sse4_1", "sse4_2"])
    assert.isEmpty(Processor.missingIn(kvm64.replace("pni", "pni ssse3 sse4_1 sse4_2 popcnt")))
    assert.isEmpty(Processor.missingIn(""))
    assert.isUndefined(Processor.problem())
  })

  it.runIf(process.platform === "linux" && process.arch === "x64")(
    "never loads the image library: it refuses uploads, and still draws default avatars",
    async () => {
      const args = ["--no-enable-sse4-1", "--input-type=module", "--eval", script]
      const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })
      const { avatar, hasSharp, reason } = JSON.parse(stdout)
      assert.include(reason, "x86-64-v2")
      assert.isFalse(hasSharp)
      const { info } = await sharp(Buffer.from(avatar, "base64")).raw().toBuffer({ resolveWithObject: true })
      assert.deepStrictEqual([info.width, info.height, info.channels], [240, 240, 3])
    }
  )
})
