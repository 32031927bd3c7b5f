/** `Dispatch` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/Dispatch.ts"
import { notificationSubjects, retries, supply, type Without } from "./Defaults.ts"

export * from "../../src/features/streaming/Dispatch.ts"

/** @public */
export type DispatchDeps = Without<Live.DispatchDeps, "notificationSubjects" | "retries">

/** @public */
export const dispatch = supply(Live.dispatch, { notificationSubjects, retries })
