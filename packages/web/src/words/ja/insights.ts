/** Texts about charts, and the review of trends. */
export const insights = {}
