/** Passwords for the servers that Rookery starts. */
import { randomBytes } from "node:crypto"

/** It needs no escapes in a URL or a configuration file. */
export const random = (): string => randomBytes(24).toString("hex")
