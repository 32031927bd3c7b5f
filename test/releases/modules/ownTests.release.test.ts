/** Today's modules pass the tests of the releases before the latest. */
import { passesOwnTests, withOwnTests } from "./TestsOfRelease.ts"

for (const release of withOwnTests.slice(0, -1)) passesOwnTests(release)
