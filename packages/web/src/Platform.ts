/** Whether this code runs in the server's renderer. Nothing moves or loads there. */
export const isServer = typeof document === "undefined"
