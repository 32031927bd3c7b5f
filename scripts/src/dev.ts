/**
 * `npm run dev`: the single process, which restarts when its code changes, behind Vite, which serves the web app and
 * replaces its modules in the open page.
 */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Main from "@rookery/cluster/programs/Main"
import { refuseArguments } from "@rookery/cluster/programs/NoArguments"
import { load } from "@rookery/config/Load"
import * as DevServer from "@rookery/web/DevServer"
import { Effect } from "effect"
import { globSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import * as Restarts from "./dev/Restarts.ts"

refuseArguments(`npm run dev

Runs Rookery like npm start, with the same settings and data. After a change of the code, the server restarts and the
web app is updated in the open page. It listens on loopback only.`)

const root = fileURLToPath(new URL("../..", import.meta.url))
const folders = globSync("{packages/*,cluster,config}/src", { cwd: root, exclude: ["packages/{web,testkit}"] })

Main.run(Effect.scoped(Effect.gen(function*() {
  const { port } = yield* load
  const serverPort = yield* findFreePort
  const { url } = yield* Effect.acquireRelease(
    Effect.tryPromise({
      try: () => DevServer.start(port, `http://127.0.0.1:${serverPort}`),
      catch: (cause) => cause as Error
    }),
    ({ close }) => Effect.promise(close)
  )
  return yield* Restarts.run(folders.map((folder) => join(root, folder)), {
    name: "the server",
    program: fileURLToPath(new URL("./dev/server.ts", import.meta.url)),
    args: [],
    env: {
      HOST: "127.0.0.1",
      PORT: String(serverPort),
      PUBLIC_URL: url,
      LOG_FORMAT: process.env["LOG_FORMAT"] ?? "pretty"
    },
    onLine: (line) => console.log(line)
  })
})))
