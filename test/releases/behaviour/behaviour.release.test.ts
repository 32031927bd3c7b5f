/** Today's code treats requests and settings as the releases before the latest did. */
import { releases } from "../Releases.ts"
import { describeBehaviour } from "./SameBehaviour.ts"

describeBehaviour(releases.slice(0, -1))
