/** `links/DatacenterCalls` for programs that were written against a release. */
export * from "../src/links/DatacenterCalls.ts"
/** @public */
export { askWithLongTimeout as askPatiently } from "../src/links/DatacenterCalls.ts"
