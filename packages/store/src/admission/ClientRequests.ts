/** Tells background work whether clients use this process. Health checks and other background work do not count. */
import { pagesFromDatabase, pagesFromMemory, published } from "@rookery/observe/Metrics"

let httpRequests = 0

export const countHttpRequest = (): void => void httpRequests++

/**
 * Requests since the process started. A runner without a front sees only reads of home timelines and new posts. A
 * process with both roles counts those requests twice.
 */
export const total = (): number => httpRequests + pagesFromMemory.value + pagesFromDatabase.value + published.value
