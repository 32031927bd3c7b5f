/** A current datacenter beside one of each release. */
import { runningBeside } from "../cluster/PreviousVersion.ts"
import { describeMixed } from "./MixedDatacenters.ts"

describeMixed(runningBeside)
