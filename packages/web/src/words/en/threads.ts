/** Texts about replies, threads, emoji and who reacted to a post. */
export const threads = {}
