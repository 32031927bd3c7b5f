import { assert, describe, it } from "@effect/vitest"
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { checkManifest, checkProject, checkSource } from "../src/imports/Check.ts"
import { folderProblems } from "../src/imports/Layout.ts"
import { PACKAGES } from "../src/imports/Rules.ts"

const isRefused = (path: string, text: string) => checkSource(path, text).length > 0

describe("the import rules", () => {
  it("name only packages that exist", () => {
    const root = new URL("../../", import.meta.url)
    const exists = (name: string) =>
      existsSync(new URL(`packages/${name}/`, root)) || existsSync(new URL(`${name}/`, root))
    const named = new Set([...Object.keys(PACKAGES), ...Object.values(PACKAGES).flat()])
    assert.deepStrictEqual([...named].filter((name) => !exists(name)), [])
  })

  it("refuses forbidden imports, and names the file and line", () => {
    assert.deepStrictEqual(
      checkSource("packages/domain/src/Post.ts", `\nimport * as P from "@rookery/protocol/Author"\n`),
      [
        "packages/domain/src/Post.ts:2: domain may not import protocol (@rookery/protocol/Author)"
      ]
    )
    assert.isTrue(isRefused("packages/front/src/Api.ts", `import * as A from "@rookery/entities/AuthorLive"`))
    assert.isTrue(
      isRefused("packages/fanout/src/Plan.ts", `import * as A from "@rookery/entities/AuthorLive"`)
    )
    assert.isTrue(
      isRefused("cluster/src/singleProcess.ts", `import * as T from "@rookery/testkit/TestDatabase"`)
    )
    assert.isTrue(
      isRefused("packages/store/src/Posts.ts", `import * as C from "@rookery/cluster/singleProcess"`)
    )
  })

  it.each([
    [`import type { Status } from "@rookery/client/Api"`, false],
    [`import { type Status } from "@rookery/client/Api"`, true],
    [`export * from "@rookery/client/Api"`, true],
    [`await import("@rookery/client/Api")`, true],
    [`import type { Client } from "@rookery/client/Client"`, true]
  ])("let the web app take only the generated types from the client: %s", (text, refused) => {
    assert.strictEqual(isRefused("packages/web/src/api/Api.ts", text), refused)
  })

  it.each([
    [`const a = request.fields["a"]`, true],
    [`const { a } = visit.request.fields`, true],
    [`const f = ({ fields }) => "a" in fields`, true],
    [`const f = ({ fields: { a } }) => a`, true],
    [`const f = (query: Fields) => query["a"]`, true],
    [`const f = ({ a }: Fields.Fields) => a`, true],
    [`const query = Fields.ofQuery(text), a = query["a"]`, true],
    [`const { a } = readForm(request.fields)`, false]
  ])("%s bypasses the schemas of input: %s", (text, expected) => {
    assert.strictEqual(isRefused("packages/front/src/features/lists/ListRoutes.ts", text), expected)
  })

  it("refuses a circle, also through lazy and type-only imports", async ({ onTestFinished }) => {
    const root = mkdtempSync(join(tmpdir(), "rookery-imports-"))
    onTestFinished(() => rmSync(root, { recursive: true }))
    const folder = "packages/web/src"
    mkdirSync(join(root, folder), { recursive: true })
    const write = (name, text) => writeFileSync(join(root, folder, name), text)
    write("A.ts", `import "./C.ts"; export const load = () => import("./B.ts")`)
    write("B.ts", `import "./C.ts"`)
    write("C.ts", "")
    assert.deepStrictEqual((await checkProject(root)).problems, [])
    write("B.ts", `import type { load } from "./A.ts"`)
    assert.deepStrictEqual((await checkProject(root)).problems, [
      `${folder}/B.ts: circle of imports (${folder}/A.ts → ${folder}/B.ts → ${folder}/A.ts)`
    ])
  })

  it("accepts imports that the rules allow", () => {
    assert.isFalse(
      isRefused("packages/entities/src/AuthorLive.ts", `import * as F from "@rookery/fanout/Batcher"`)
    )
    assert.isFalse(
      isRefused("packages/front/src/Api.ts", `import * as S from "@rookery/store/posts/PostStore"`)
    )
    assert.isFalse(
      isRefused(
        "cluster/src/singleProcess.ts",
        `import * as P from "@rookery/store/timelines/SnapshotStoreRedis"`
      )
    )
    assert.isFalse(
      isRefused("packages/front/test/Api.test.ts", `import * as T from "@rookery/testkit/TestDatabase"`)
    )
  })

  it("refuses implementations where only ports are allowed", () => {
    const text = `import * as P from "@rookery/store/timelines/SnapshotStoreRedis"`
    assert.isTrue(isRefused("packages/entities/src/AuthorLive.ts", text))
    assert.isTrue(isRefused("packages/front/src/Api.ts", `export * from "@rookery/bus/nats/Bus"`))
    assert.isTrue(
      isRefused("packages/front/src/Api.ts", `import * as S from "@rookery/store/media/MediaStoreS3"`)
    )
    assert.isTrue(
      isRefused(
        "packages/entities/src/AuthorLive.ts",
        `import * as F from "@rookery/store/media/MediaStoreFolder"`
      )
    )
    assert.isFalse(isRefused("packages/testkit/src/TestCluster.ts", text))
  })

  it("checks type imports, dynamic imports and re-exports", () => {
    const path = "packages/domain/src/Post.ts"
    assert.isTrue(isRefused(path, `import type { X } from "@rookery/store/X"`))
    assert.isTrue(isRefused(path, `export const x = () => import("@rookery/store/X")`))
    assert.isTrue(isRefused(path, `export type X = import("@rookery/store/X").X`))
    assert.isTrue(isRefused(path, `export { x } from "@rookery/store/X"`))
  })

  it("refuses code that depends on other datacenters, except in a few files", () => {
    const branch = `export const x = (topology: unknown) => topology === undefined`
    const call = `import * as D from "./D.ts"\nexport const x = D.isSingle(1)`
    const imported = `import * as G from "@rookery/datacenters/gossip/Gossip"`
    for (
      const path of ["packages/front/src/Front.ts", "packages/entities/src/Runner.ts", "cluster/src/programs/front.ts"]
    ) {
      assert.deepStrictEqual(checkSource(path, call), [
        `${path}:2: only a few files know of other datacenters; use a port (isSingle)`
      ])
      assert.isTrue(isRefused(path, branch), path)
      assert.isTrue(isRefused(path, imported), path)
    }
    for (const path of [
      "packages/datacenters/src/forFronts.ts",
      "cluster/src/dependencies/OtherDatacenters.ts",
      "packages/front/test/x.test.ts"
    ]) {
      for (const text of [branch, call, imported]) assert.isFalse(isRefused(path, text), path)
    }
    assert.isFalse(
      isRefused(
        "cluster/src/rookery.ts",
        `import * as datacenters from "./commands/datacenters.ts"\nexport const x = [datacenters.command]`
      )
    )
  })

  it("refuses relative paths into another package", () => {
    const path = "packages/front/src/api/Posts.ts"
    assert.isTrue(isRefused(path, `import { x } from "../../../domain/src/Post.ts"`))
    assert.isTrue(isRefused(path, `import { x } from "../../../../../outside.ts"`))
    assert.isTrue(isRefused(path, `import { x } from "../../test/fixtures.ts"`))
    assert.isFalse(isRefused(path, `import { x } from "../Errors.ts"`))
  })

  it("refuses packages that read the environment, but allows programs", () => {
    const reads = [
      `export const port = process.env["PORT"]`,
      `export const { PORT } = process.env`,
      `import { env } from "node:process"\nexport const port = env.PORT`,
      `import { Config } from "effect"\nexport const port = Config.port("PORT")`
    ]
    for (const text of reads) {
      assert.isTrue(isRefused("packages/store/src/Connection.ts", text), text)
      assert.isFalse(isRefused("cluster/src/settings.ts", text), text)
    }
  })

  it("checks package.json too, and needs a rule for every package", () => {
    const manifest = JSON.stringify({ dependencies: { "@rookery/store": "0.1.0", effect: "4.1.0" } })
    assert.deepStrictEqual(checkManifest("packages/protocol/package.json", manifest), [
      "packages/protocol/package.json: protocol may not import store"
    ])
    assert.deepStrictEqual(checkManifest("packages/front/package.json", manifest), [])
    assert.deepStrictEqual(checkManifest("packages/newcomer/package.json", "{}"), [
      "packages/newcomer/package.json: package newcomer has no rule"
    ])
  })
})

describe("the layout", () => {
  const paths = new Set(
    ["posts/Post.ts", "posts/postText.ts", "posts/useText.ts"].map((one) => `packages/domain/src/${one}`)
  )
  const problemsOf = (name) =>
    checkSource("cluster/src/A.ts", `import * as A from "@rookery/domain/${name}"`, paths).join()

  it("has modules in PascalCase, and hooks as React names them", () => {
    assert.deepStrictEqual(["posts/Post", "posts/useText"].map(problemsOf), ["", ""])
    assert.include(problemsOf("posts/postText"), "the names of modules are in PascalCase")
  })

  it("has no module under another path than its own", () => {
    assert.include(problemsOf("Post"), "no module has this path")
  })

  it("has no large folder of sources, except the migrations", () => {
    const filesIn = (folder) => Array.from({ length: 30 }, (_, index) => `packages/${folder}/F${index}.ts`)
    assert.deepStrictEqual(folderProblems([...filesIn("store/src/posts"), ...filesIn("migrations/src/released")]), [
      "packages/store/src/posts: 30 files; split it into folders of about 20"
    ])
  })
})
