/** Texts about the handling of reports, and keyword rules. */
export const reports = {}
