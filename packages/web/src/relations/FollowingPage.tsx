/** Whom a person follows. */
import { makePeoplePage } from "./PeoplePage.tsx"

export default makePeoplePage("following")
