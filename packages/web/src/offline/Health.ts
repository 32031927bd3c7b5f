/** Shared by the app and its service worker. Only constants: the build inlines them, and the worker can import nothing. */

/** On this `BroadcastChannel`, the worker reports that the server does not answer. */
export const outageChannel = "outage"

/** Marks a stored copy that stands in for a refusal. The value is the `Retry-After` of that refusal. */
export const copyHeader = "x-rookery-copy"

export const healthPath = "/health"

export const healthMillisMax = 8_000
