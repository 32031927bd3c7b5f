/** Today's code treats requests and settings as the latest release did. */
import { releases } from "../Releases.ts"
import { describeBehaviour } from "./SameBehaviour.ts"

describeBehaviour(releases.slice(-1))
