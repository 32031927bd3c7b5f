import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"

export const onDatabase = (url: string) =>
  Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "release tests" }))
