/** Texts about video and audio. */
export const video = {}
