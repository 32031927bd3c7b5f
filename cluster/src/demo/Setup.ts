/** What the demo in one process and the demo with cells share. */
import { load } from "@rookery/config/Load"
import { Config, ConfigProvider, Effect, Option } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { isFree } from "../local/FreePort.ts"
import { member, owner } from "./Community.ts"
import type { Passwords } from "./Town.ts"

const usualPort = 8_090

export const temporaryFolder = Effect.acquireRelease(
  Effect.tryPromise({
    try: () => mkdtemp(join(tmpdir(), "rookery-demo-")),
    catch: (cause) => new AdminError({ message: `the demo cannot make its folder in ${tmpdir()}: ${String(cause)}` })
  }),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true, maxRetries: 10 }))
)

/** `PORT` may be meant for a real server that is running. The demo then takes any free port. */
export const choosePort = Effect.gen(function*() {
  const wanted = Option.getOrElse(yield* Config.option(Config.String("PORT")), () => `${usualPort}`)
  const { port } = yield* loadFrom({ PORT: wanted })
  return (yield* Effect.promise(() => isFree(port))) ? port : 0
})

export const loadFrom = (env: Record<string, string>) =>
  Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))

export const settings = {
  // All sample people share one address. The demo listens only on loopback.
  RATE_LIMITS: "off",
  BACKUP_LOCAL: "false",
  REQUEST_WAIT_MILLIS_MAX: "0",
  TRENDS_MILLIS: "15000",
  TRENDS_ACCOUNTS_MIN: "2"
}

export const loginsOf = (passwords: Passwords) => ({
  member: { username: member, password: passwords.member },
  owner: { username: owner, password: passwords.owner }
})

export const describeLogins = (passwords: Passwords): string => `The owner:
  Username: ${owner}
  Password: ${passwords.owner}

A member:
  Username: ${member}
  Password: ${passwords.member}`

export const failed = (cause: unknown): AdminError =>
  new AdminError({ message: `the sample data could not be created: ${String(cause)}` })
