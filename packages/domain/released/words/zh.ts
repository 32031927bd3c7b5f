/** @public */
export { sanctions as texts } from "../../src/words/zh.ts"
