import { assert, describe, it } from "@effect/vitest"
import { withExports } from "../src/imports/Exports.ts"

const folder = "packages/bus"
const history = {
  released: () => ({ "./Old": "./src/Old.ts" }),
  follow: (path) => path === `${folder}/src/Old.ts` ? `${folder}/src/moved/Old.ts` : path
}
const internal = { "./internal/*": "./src/*.ts" }

const generate = (exports, files) =>
  withExports(
    `${folder}/package.json`,
    JSON.stringify({ exports }),
    new Set(files.map((file) => `${folder}/${file}.ts`)),
    history
  )

describe("the exports of a package", () => {
  it("keep a released name, and follow its file", () => {
    const entries = { ...internal, "./Old": "./src/moved/Old.ts" }
    assert.deepStrictEqual(generate({}, ["src/moved/Old"]), { entries, problems: [] })
  })

  it("keep the adapter that somebody chose for a released name", () => {
    const chosen = { ...internal, "./Old": "./released/Old.ts" }
    assert.deepStrictEqual(generate(chosen, ["src/Old", "released/Old"]), { entries: chosen, problems: [] })
  })

  it("report a released name whose file is gone", () => {
    assert.match(generate({}, []).problems.join(), /is gone; point \.\/Old at/)
  })

  it("refuse a name that no release has", () => {
    const { entries, problems } = generate({ "./New": "./src/New.ts" }, ["src/Old", "src/New"])
    assert.hasAllKeys(entries, ["./internal/*", "./Old"])
    assert.match(problems.join(), /no release has \.\/New, and the list is closed/)
  })
})
