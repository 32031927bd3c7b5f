/** `StreamingServer` for programs that were written against a release. The front does not use it. */
import * as Live from "../../src/features/streaming/StreamingServer.ts"
import { isDoctorKey, notificationSubjects, supply } from "./Defaults.ts"

export * from "../../src/features/streaming/StreamingServer.ts"

/** @public */
export const make = supply(Live.make, { notificationSubjects, isDoctorKey })
