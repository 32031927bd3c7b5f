/** A rolling upgrade from the releases before the latest. */
import { runningBeside } from "./PreviousVersion.ts"
import { describeUpgrades } from "./RollingUpgrade.ts"

describeUpgrades(runningBeside.slice(0, -1))
