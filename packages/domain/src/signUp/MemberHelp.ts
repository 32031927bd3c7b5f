/** How it can end when an admin confirms a member's address, or has a reset link sent. */
export const helpResults = [
  "Done",
  "NotFound",
  "NotAllowed",
  "Confirmed",
  "OtherAddress",
  "NoAddress",
  "Pending",
  "QueueFull"
] as const
export type HelpResult = (typeof helpResults)[number]
