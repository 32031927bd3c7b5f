/** @public */
export { sanctions as texts } from "../../src/words/ja.ts"
