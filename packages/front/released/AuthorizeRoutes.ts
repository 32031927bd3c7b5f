/** `routes/authorize` for programs that were written against a release. */
import * as Live from "../src/features/auth/AuthorizeRoutes.ts"
import { supply } from "./defaults/Defaults.ts"

export * from "../src/features/auth/AuthorizeRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { joining: undefined })

/** @public */
export const textOf = (value: unknown): string => typeof value === "string" ? value.replaceAll("\0", "") : ""
