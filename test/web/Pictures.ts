/** The people of `People.ts` use the drawings of the demo. */
export { landscape, portrait } from "@rookery/cluster/demo/Pictures"
