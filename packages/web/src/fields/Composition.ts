/** Safari ends a composition before the `keydown` of its last key, which only this code then marks. */
const inputMethodCode = 229

/** Whether an input method has taken the key, as it takes the Enter that confirms a Japanese word. */
export const isComposing = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === inputMethodCode
