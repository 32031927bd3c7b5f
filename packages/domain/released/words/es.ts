/** @public */
export { sanctions as texts } from "../../src/words/es.ts"
