/** Batches: one decision of the staff about many accounts. */

/** `approve` and `reject` are for pending accounts, and `vouch` is for newcomers. */
export const firstActions = ["suspend", "approve", "reject", "vouch"] as const
export type FirstAction = (typeof firstActions)[number]

/** What can follow a suspension. */
export const laterActions = ["undo", "delete"] as const
export type LaterAction = (typeof laterActions)[number]

export type Action = FirstAction | LaterAction

/** The ids must fit into one request, and into one replicated row. */
export const accountsMax = 10_000

export const retentionDays = 90

/**
 * An undo also stops a suspension that is under way. A later action can be repeated, since a higher role may reach
 * accounts that the first attempt skipped.
 */
export const mayFollow = (next: LaterAction, current: Action, isFinished: boolean): boolean =>
  current === next || (current === "suspend" && (isFinished || next === "undo"))
