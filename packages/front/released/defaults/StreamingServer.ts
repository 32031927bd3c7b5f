/** `StreamingServer` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/StreamingServer.ts"
import { isDoctorKey, notificationSubjects, supply, supplyRemotePosts } from "./Defaults.ts"
import { supplyGroups } from "./Groups.ts"
import { supplyListCache } from "./Lists.ts"

export * from "../../src/features/streaming/StreamingServer.ts"

/** @public */
export const make = supply(supplyGroups(supplyRemotePosts(supplyListCache(Live.make))), {
  isDoctorKey,
  notificationSubjects
})
