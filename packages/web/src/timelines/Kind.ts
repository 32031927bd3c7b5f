import { createContext } from "react"
import type { TimelineName } from "../api/Queries.ts"

/**
 * The kind of timeline that a post stands in. One page can have several, and each has its own reason to show a post.
 */
export const KindContext = createContext<TimelineName["kind"] | "forYou" | undefined>(undefined)
