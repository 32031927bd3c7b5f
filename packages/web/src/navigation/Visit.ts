import { createContext } from "react"

/**
 * Tells two visits of one address apart. Each visit has its own timelines: a link shows the newest posts, and Back
 * shows the same as before. It is undefined on the page that the server rendered.
 */
export const VisitContext = createContext<string | undefined>(undefined)
