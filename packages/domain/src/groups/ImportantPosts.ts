/** An important post is a pinned post of which all members of its group are notified, and which each acknowledges. */
import * as Limits from "../Limits.ts"

/** Most members of a group that can mark posts. One transaction notifies them all. */
export const membersMax = 1_000
/** Most markings in one group within 24 hours. Those that were undone count, since they have notified. */
export const perDayMax = 5

/** The web app translates these errors by their texts. */
export const refusals = {
  TooLarge: `Only a group of up to ${membersMax} members can mark posts as important`,
  TooOften: `A group can mark at most ${perDayMax} posts as important in 24 hours`,
  TooManyPins: `A group can pin at most ${Limits.pinsMax} posts`
} as const

export type Refusal = keyof typeof refusals
