/** `RunnerRoutes` for programs that were written against a release. */

/** @public */
export { make } from "@rookery/protocol/internal/RunnerRoutes"
/** @public */
export type { RunnerRoutes } from "@rookery/protocol/internal/RunnerRoutes"
