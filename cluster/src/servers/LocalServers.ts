/** PostgreSQL, Redis and NATS together under one folder, for the tests and the local cluster. */
import { Effect, type Scope } from "effect"
import { join } from "node:path"
import * as EmbeddedPostgres from "./EmbeddedPostgres.ts"
import * as NatsServer from "./NatsServer.ts"
import * as Password from "./Password.ts"
import * as RedisServer from "./RedisServer.ts"
import type { ServerError } from "./ServerProcess.ts"
import type { Supervision } from "./Supervise.ts"

export interface LocalServers {
  readonly postgres: EmbeddedPostgres.EmbeddedPostgres
  readonly redis: RedisServer.RedisServer
  readonly nats: NatsServer.NatsServer
}

/**
 * For data that nobody needs later: a crash of the machine may lose some. If only the server is killed, nothing is
 * lost.
 */
export const UNSAFE_BUT_FAST: Readonly<Record<string, string>> = {
  fsync: "off",
  full_page_writes: "off"
}

/** Starts all three at the same time, until the scope closes. With `supervision` each is restarted after a crash. */
export const start = (
  folder: string,
  postgresSettings: Readonly<Record<string, string>> = {},
  supervision?: Supervision
): Effect.Effect<LocalServers, ServerError, Scope.Scope> =>
  Effect.all(
    {
      postgres: EmbeddedPostgres.start({ folder: join(folder, "postgres"), settings: postgresSettings }, supervision),
      redis: RedisServer.start({ folder: join(folder, "redis"), password: Password.random() }, supervision),
      nats: NatsServer.start({ folder: join(folder, "nats"), password: Password.random() }, supervision)
    },
    { concurrency: "unbounded" }
  )
