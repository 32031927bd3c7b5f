/** Who may quote a post. The names are those of the client API. */
export const quotePolicies = ["public", "followers", "nobody"] as const
export type QuotePolicy = (typeof quotePolicies)[number]
