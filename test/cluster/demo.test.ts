/** Tests `rookery demo`. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { readdirSync } from "node:fs"
import { makeCall } from "../web/Seed.ts"
import * as Program from "./Program.ts"

it.live(
  "the demo prints a log-in to a living timeline, and touches nothing of a real server",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const [dataDir, temporary] = [yield* Program.folder, yield* Program.folder]
      const real = { DATA_DIR: dataDir, DATABASE_URL: "postgres://127.0.0.1:1/real", INSTANCE_TITLE: "Real" }
      const demo = yield* Program.start("rookery", ["demo"], { ...real, PORT: "0", TMPDIR: temporary })
      const [, url, username, password] = yield* demo.says(
        /is running at (http:\S+)[^]*Username: (\S+)\s+Password: (\S+)\n/,
        120_000
      )
      const call = (method, path, token?, body?) => Effect.promise(() => makeCall(url!)(method, path, token, body))
      const get = (address) => Effect.promise(() => fetch(new URL(address, url)))
      const app = yield* call("POST", "/api/v1/apps", undefined, {
        client_name: "test",
        redirect_uris: "urn:ietf:wg:oauth:2.0:oob"
      })
      const { access_token: token } = yield* call("POST", "/oauth/token", undefined, {
        ...app,
        grant_type: "password",
        username,
        password
      })

      const home = yield* call("GET", "/api/v1/timelines/home?limit=40", token)
      assert.includeMembers(home.map(({ language }) => language), ["ar", "de", "en", "es", "ja"])
      assert.isTrue(
        home.some(({ poll }) => poll?.votes_count > 0) && home.some(({ in_reply_to_id }) => in_reply_to_id !== null)
      )
      assert.isTrue(home.every(({ account }) => account.fields[0].name === "Sample data"))
      const [picture] = home.flatMap(({ media_attachments }) => media_attachments)
      assert.strictEqual((yield* get(picture.url)).status, 200)
      const page = yield* get("/")
      assert.include(yield* Effect.promise(() => page.text()), "<title>Rookery demo</title>")
      assert.strictEqual((yield* call("GET", "/manifest.webmanifest")).name, "Rookery demo")

      const ownFolders = () => readdirSync(temporary).filter((name) => name.startsWith("rookery-demo-"))
      assert.lengthOf(ownFolders(), 1)
      demo.kill("SIGINT")
      assert.strictEqual((yield* demo.ended).code, 0)
      assert.deepStrictEqual([readdirSync(dataDir), ownFolders()], [[], []])
    })),
  180_000
)
