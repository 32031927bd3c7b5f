/** A `ref` for the field of a dialog that one fills in first. */
export const focusAtOnce = (element: HTMLElement | null): void => element?.focus()
