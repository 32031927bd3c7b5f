/** Texts about the picture viewer and paged lists. */
export const viewer = {}
