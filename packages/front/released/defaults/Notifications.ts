/** `Notifications` for programs that were written against a release. */
import * as Live from "../../src/features/notifications/Notifications.ts"
import { notificationSubjects, supply, type Without } from "./Defaults.ts"

export * from "../../src/features/notifications/Notifications.ts"

/** @public */
export type NotificationDeps = Without<Live.NotificationDeps, "notificationSubjects">

/** @public */
export const show = supply(Live.show, { notificationSubjects })
/** @public */
export const page = supply(Live.page, { notificationSubjects })
