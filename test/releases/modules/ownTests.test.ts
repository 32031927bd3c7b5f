/** Today's modules pass the tests of the latest release. */
import { passesOwnTests, withOwnTests } from "./TestsOfRelease.ts"

for (const release of withOwnTests.slice(-1)) passesOwnTests(release)
