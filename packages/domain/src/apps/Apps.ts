/** Apps that the owner has added: programs with accounts of their own, which they name by their own ids. */

export const appsMax = 100
export const nameMax = 60
export const keysPerAppMax = 20
export const keyDaysMax = 3_650
export const defaultScopes = "read write"

/** Lets a server key suspend the app's accounts, and work on their reports. No other scope includes it. */
export const moderateScope = "moderate"

/** The rate limit of a server key for which the owner chooses none. */
export const serverRequestsPerMinute = 6_000
export const requestsPerMinuteMax = 10_000_000

/** A `server` key is a secret that the app's server sends. With a `signing` key, it signs tokens for its users. */
export const keyKinds = ["server", "signing"] as const
export type KeyKind = (typeof keyKinds)[number]

/** What the owner can turn on for an app. The names are stored, and are those of the API. */
export const switches = {
  protect_fields: "only its server keys write the custom fields, activity types and ids of its accounts' posts",
  public_ids: "its signed tokens may name its accounts, posts and groups by its own ids",
  user_groups: "its signed tokens may create groups on a server with BACKEND_ONLY"
} as const
export type Switch = keyof typeof switches
export const switchNames = Object.keys(switches) as ReadonlyArray<Switch>

/** Most people whose membership of a group one request sets. */
export const membersAtOnce = 1_000

export const externalIdMax = 128

export const externalIdRule = `must have 1 to ${externalIdMax} visible ASCII characters, without spaces`

/** Whether an app may use the text as its id for a person. Such an id fits into a header as it is. */
export const isExternalId = (text: string): boolean => text.length <= externalIdMax && /^[!-~]+$/.test(text)
