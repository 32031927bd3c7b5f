/** `ReservationSteps` for programs that were written against a release. */
export * from "../src/identity/ReservationSteps.ts"

/** @public */
export { runStepAsPeer as runStepAsDeputy } from "../src/identity/ReservationSteps.ts"
