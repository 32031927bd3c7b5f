/** The people of `people.ts` use the drawings of the demo. */
export { landscape, portrait } from "@rookery/cluster/demo/pictures"
