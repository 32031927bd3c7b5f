import { createContext } from "react"
import type { TimelineName } from "../api/TimelineName.ts"

export type Kind = TimelineName["kind"] | "forYou"

/**
 * The kind of timeline that a post stands in. One page can have several, and each has its own reason to show a post.
 */
export const KindContext = createContext<Kind | undefined>(undefined)
