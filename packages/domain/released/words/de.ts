/** @public */
export { sanctions as texts } from "../../src/words/de.ts"
