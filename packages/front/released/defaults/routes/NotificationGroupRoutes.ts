/** `NotificationGroupRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/notifications/NotificationGroupRoutes.ts"
import { notificationSubjects, supply } from "../Defaults.ts"

export * from "../../../src/features/notifications/NotificationGroupRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { notificationSubjects })
