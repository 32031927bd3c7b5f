/** A current datacenter beside one of the releases before the latest. */
import { runningBeside } from "../cluster/PreviousVersion.ts"
import { describeMixed } from "./MixedDatacenters.ts"

describeMixed(runningBeside.slice(0, -1))
