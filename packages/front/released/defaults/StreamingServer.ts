/** `StreamingServer` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/StreamingServer.ts"
import { groups, isDoctorKey, notificationSubjects, supply, supplyRemotePosts } from "./Defaults.ts"

export * from "../../src/features/streaming/StreamingServer.ts"

/** @public */
export const make = supply(supplyRemotePosts(Live.make), { groups, isDoctorKey, notificationSubjects })
