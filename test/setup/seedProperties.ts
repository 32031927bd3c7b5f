/** Runs before each test file. Property tests (`it.prop`) would otherwise draw a new seed in every run. */
import * as Arbitrary from "effect/Arbitrary"
import { inject } from "vitest"

Arbitrary.configureGlobal({ check: { seed: inject("oracleSeed") } })
