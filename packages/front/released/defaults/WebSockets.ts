/** `WebSockets` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/WebSockets.ts"
import { isDoctorKey, supply, type Without } from "./Defaults.ts"

export * from "../../src/features/streaming/WebSockets.ts"

/** @public */
export type WebSocketDeps = Without<Live.WebSocketDeps, "isDoctorKey">

/** @public */
export const onUpgrade = supply(Live.onUpgrade, { isDoctorKey })
