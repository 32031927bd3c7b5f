/** `NotificationRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/notifications/NotificationRoutes.ts"
import { notificationSubjects, supply } from "../Defaults.ts"

export * from "../../../src/features/notifications/NotificationRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { notificationSubjects })
