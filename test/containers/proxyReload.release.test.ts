import { assert, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { soon } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { once } from "node:events"
import { readFileSync, writeFileSync } from "node:fs"
import { get } from "node:http"
import { dirname, join } from "node:path"
import { text } from "node:stream/consumers"
import * as Program from "../cluster/Program.ts"

it.live(
  "an upgrade with Compose loads the new Caddyfile, although the container still has the old one",
  () =>
    Effect.gen(function*() {
      const guide = readFileSync(join(import.meta.dirname, "../../docs/operations/upgrade.md"), "utf8")
      const [, reload] = /^docker compose exec -T proxy (.+)/m.exec(guide) ?? assert.fail("the guide has no reload")
      const caddy = yield* requireServer("caddy")
      const cwd = yield* Program.folder
      const PATH = `${dirname(caddy.file)}:${process.env["PATH"]}`
      const env = { ...caddy.env, PATH, HOME: cwd, XDG_DATA_HOME: cwd, XDG_CONFIG_HOME: cwd }
      for (const name of ["Caddyfile.old", "Caddyfile"]) {
        const site = `http:// {\nbind unix/${cwd}/site\nrespond ${name}\n}\n`
        writeFileSync(join(cwd, name), `{\nadmin unix/${cwd}/admin\nauto_https off\n}\n${site}`)
      }
      const proxy = yield* Program.startCommand(caddy.file, ["run", "--config", "Caddyfile.old"], env, { cwd })
      yield* proxy.says(/serving initial configuration/)
      const { code, output } = yield* (yield* Program.startCommand("sh", ["-c", reload], env, { cwd })).ended
      assert.strictEqual(code, 0, output)
      const ask = async () => text((await once(get({ socketPath: join(cwd, "site"), agent: false }), "response"))[0])
      yield* Effect.promise(() => soon(async () => assert.strictEqual(await ask(), "Caddyfile")))
    }),
  120_000
)
