/** A current datacenter beside one of the latest release. */
import { runningBeside } from "../cluster/PreviousVersion.ts"
import { describeMixed } from "./MixedDatacenters.ts"

describeMixed(runningBeside.slice(-1))
