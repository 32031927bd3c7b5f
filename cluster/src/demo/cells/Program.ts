/** Runs the sample community on cells of real processes, in a temporary folder, with the local cluster's console. */
import { ensureBuilt } from "@rookery/web/Build"
import { Effect } from "effect"
import { setTimeout } from "node:timers/promises"
import * as ProgressBar from "../../admin/ProgressBar.ts"
import * as DatacentersConsole from "../../local/DatacentersConsole.ts"
import { namesOf } from "../../local/LocalDatacenters.ts"
import { say } from "../../local/OperatorConsole.ts"
import { packaged } from "../../programs/Packaged.ts"
import { version } from "../../programs/Version.ts"
import { ensureServers, requireServers } from "../../servers/Debian.ts"
import * as Logs from "../../telemetry/Logs.ts"
import { type Call, makeCall, Refusal } from "../Client.ts"
import { drawAll } from "../Drawings.ts"
import * as Life from "../Life.ts"
import { seed } from "../Seed.ts"
import * as Setup from "../Setup.ts"
import * as Town from "../Town.ts"
import * as DemoFronts from "./DemoFronts.ts"
import * as Readers from "./Readers.ts"
import * as Site from "./Site.ts"
import * as Traffic from "./Traffic.ts"
import * as Viral from "./Viral.ts"

const servers = ["redis-server", "nats-server"] as const

const replicationMillisMax = 30_000

/** A request may name an account, a post or a rule that its cell has not received yet. It is repeated until it has. */
const afterReplication = (call: Call): Call => async (method, path, token, body) => {
  const end = performance.now() + replicationMillisMax
  for (;;) {
    try {
      return await call(method, path, token, body)
    } catch (error) {
      if (!(error instanceof Refusal) || performance.now() > end) throw error
      await setTimeout(100)
    }
  }
}

const message = (url: string, cells: number, passwords: Town.Passwords): string => {
  const [first, second] = namesOf(cells)
  const commands = [
    ["viral", "a crowd finds one post"],
    [`${first} add runner`, "shards move to it; do this twice"],
    [`${first} stop runner 2`, "it hands its shards over, and stops"],
    [`${first} kill runner 3`, "another runner takes its shards"],
    [`cut ${first} ${second}`, "both go on, and the backlog grows"],
    [`heal ${first} ${second}`, "they catch up"],
    [`split ${second}`, "half of its accounts go to a new cell"]
  ]
  return `
Rookery ${version} demo is running at ${url}, on the cells ${namesOf(cells).join(", ")}.
Log in as the owner, and watch the cluster at ${url}/admin/cluster

${Setup.describeLogins(passwords)}

All people and posts are sample data. @${Readers.pulledAuthor} is pulled: here, ${Readers.threshold} followers in a cell are enough.

Type one of these, or "help":
${commands.map(([command, effect]) => `  ${command!.padEnd(22)}${effect}`).join("\n")}

Ctrl-C stops the demo and deletes its data.
`
}

export const program = (cells: number) =>
  Effect.scoped(Effect.gen(function*() {
    // The package downloads nothing.
    yield* packaged === undefined ? ensureServers(servers, say) : requireServers(servers)
    const port = yield* Setup.choosePort
    const folder = yield* Setup.temporaryFolder
    const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: Setup.failed })
    // A front would build it otherwise, within the time that it has to become ready.
    if (packaged === undefined) yield* attempt(() => ensureBuilt(() => say("Building the web app …")))
    const drawings = yield* attempt(drawAll)
    const passwords = { owner: Town.newPassword(), member: Town.newPassword() }
    const contents = { logins: Setup.loginsOf(passwords), scenes: drawings.scenes }
    const env = yield* attempt(() => DemoFronts.prepare(folder, contents))
    const { cellOf, local, setupLink, url } = yield* Site.start({ cells, folder, port, env })

    say("Creating the sample data …")
    const plain = makeCall(url)
    // Later a refusal is what the visitor has caused, and must not hold up the next request.
    let current = afterReplication(plain)
    const call: Call = (method, path, token, body) => current(method, path, token, body)
    const town = yield* attempt(() => Town.found(url, setupLink, passwords, drawings, call))
    const readers = yield* ProgressBar.withSteps((onStep) =>
      attempt(async () => {
        // Only a single process can give its ids the times of the past.
        await seed(town, { goTo: () => {} }, Date.now(), drawings, (share) => onStep("posts", share))
        return await Readers.join(town, call, cells, cellOf, onStep)
      })
    )
    current = plain

    const operatorConsole = yield* DatacentersConsole.start(local, folder, [yield* Viral.make(town, readers, url)])
    yield* operatorConsole.announce
    yield* Effect.forkScoped(Life.run(town))
    yield* Effect.forkScoped(Traffic.run(town, readers))
    say(message(url, cells, passwords))
    yield* operatorConsole.untilQuit
  })).pipe(Effect.provide(Logs.layer({ logFormat: "pretty", logLevel: "Warn" })))
