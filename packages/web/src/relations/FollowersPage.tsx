/** Who follows a person. */
import { makePeoplePage } from "./PeoplePage.tsx"

export default makePeoplePage("followers")
