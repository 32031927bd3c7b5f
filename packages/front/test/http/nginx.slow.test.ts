/** A front behind a real nginx with `proxy_cache`. */
import { assert, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { awaitReady, onPort } from "@rookery/cluster/servers/Readiness"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import { Effect } from "effect"
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { get } from "node:http"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"

const configuration = (port: number, front: string): string => `
  daemon off;
  master_process off;
  pid nginx.pid;
  events {}
  http {
    access_log off;
    ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${kind};`).join(" ")}
    proxy_cache_path cache keys_zone=rookery:1m;
    server {
      listen 127.0.0.1:${port};
      location / {
        proxy_pass ${front};
        proxy_cache rookery;
        add_header X-Cache $upstream_cache_status;
      }
    }
  }`

/** Returns its URL. */
const startNginx = Effect.fnUntraced(function*(front: string) {
  const program = yield* requireServer("nginx")
  const cwd = yield* Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "rookery-nginx-"))),
    (folder) => Effect.sync(() => rmSync(folder, { recursive: true }))
  )
  return yield* onPort("nginx", undefined, (port) =>
    Effect.gen(function*() {
      writeFileSync(join(cwd, "nginx.conf"), configuration(port, front))
      const args = ["-p", cwd, "-c", "nginx.conf", "-e", "stderr"]
      const server = yield* spawn({ ...program, name: "nginx", args, cwd, stop: [["SIGTERM", 1_000]] })
      // It writes the file once it listens.
      yield* awaitReady(server, async () => existsSync(join(cwd, "nginx.pid")), 15_000)
      return `http://127.0.0.1:${port}`
    }))
})

it.live("nginx caches a profile's posts for visitors, and gives followers their own", () =>
  withFront((client) =>
    Effect.scoped(Effect.gen(function*() {
      const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
      yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: bob.token })
      for (const visibility of ["public", "private"]) yield* client.post(ann, "Hello", { visibility })
      const [nginx, path] = [yield* startNginx(client.base), `/api/v1/accounts/${ann.id}/statuses`]
      yield* eventually(client.ok("GET", path, { token: bob.token }), (posts) => posts.length === 2)
      const read = (headers: Record<string, string> = {}) =>
        Effect.promise(async () => {
          const answer = await fetch(nginx + path, { headers })
          return `${answer.headers.get("x-cache")} ${(await answer.json() as Array<unknown>).length}`
        })
      const asBob = read({ authorization: `Bearer ${bob.token}` })
      assert.deepStrictEqual(
        yield* Effect.all([read(), read(), asBob, asBob, read(), read({ "accept-encoding": "identity" })]),
        ["MISS 1", "HIT 1", "MISS 2", "MISS 2", "HIT 1", "MISS 1"]
      )
      // Later versions of nginx read all lines, and `fetch` joins them.
      const lines = yield* Effect.callback((resume) =>
        void get(client.base + path, (answer) => resume(Effect.succeed(answer.resume().headersDistinct["vary"])))
      )
      assert.deepStrictEqual(lines, ["Authorization, Accept-Encoding"])
    }))
  ))
