/** @public */
export { sanctions as texts } from "../../src/words/ar.ts"
