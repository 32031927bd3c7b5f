/** `@rookery/client`: what runs in browsers and in Node. */
export type * from "./Api.ts"
export { type Client, createClient } from "./Client.ts"
export type { LiveGroup, LiveNotifications, LiveProfile, LiveSnapshot, LiveThread, LiveTimeline } from "./live/Live.ts"
export type { ListOptions, ListState, LiveList, LiveOptions } from "./live/LiveList.ts"
export type { LiveNotification } from "./live/Notifications.ts"
export { accountRef, groupRef, postRef } from "./References.ts"
export { RookeryError } from "./RookeryError.ts"
export type { ClientOptions } from "./Transport.ts"
