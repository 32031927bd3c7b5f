/** A rolling upgrade from the latest release. */
import { runningBeside } from "./PreviousVersion.ts"
import { describeUpgrades } from "./RollingUpgrade.ts"

describeUpgrades(runningBeside.slice(-1))
