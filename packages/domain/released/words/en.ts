/** @public */
export { sanctions as texts } from "../../src/words/en.ts"
