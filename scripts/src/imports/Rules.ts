/** Rules for imports between packages. */

/**
 * Packages that every package with decisions may import. It may use the ports of `store` and `bus`, but not their
 * implementations.
 */
const ports = ["domain", "protocol", "store", "bus", "observe"]

/**
 * Every package, with the packages that it may import. A package without an entry is an error, so a new one needs a
 * decision.
 */
export const PACKAGES: Readonly<Record<string, ReadonlyArray<string>>> = {
  domain: [],
  observe: [],
  protocol: ["domain", "observe"],
  // A released migration must never change, so it uses no other code.
  migrations: [],
  store: ["domain", "observe", "migrations"],
  bus: ["domain", "observe"],
  fanout: ports,
  front: ports,
  graph: ports,
  entities: [...ports, "fanout", "graph"],
  // It implements ports of `front` and `entities`, and uses their helpers.
  datacenters: [...ports, "graph", "front", "entities"],
  // It uses the public API like any client. From `domain` it takes the rules for texts.
  web: ["domain"],
  // Other people's programs install it, so it has nothing of the server.
  client: [],
  testkit: [...ports, "fanout", "graph", "front", "entities"],
  config: ["domain", "observe"],
  cluster: [...ports, "fanout", "graph", "front", "entities", "datacenters", "web", "config"],
  scripts: [...ports, "fanout", "graph", "front", "entities", "web", "config", "cluster", "testkit", "datacenters"],
  test: [
    ...ports,
    "fanout",
    "graph",
    "front",
    "entities",
    "datacenters",
    "web",
    "client",
    "config",
    "cluster",
    "testkit",
    "migrations",
    "scripts"
  ]
}

/**
 * Packages that may import implementations of the ports: `store` and `bus` themselves, programs and tests.
 * `datacenters` has its own SQL and NATS code, which applies the writes of other datacenters in the same way as `store`
 * does with ours.
 */
const SEES_IMPLEMENTATIONS = new Set(["store", "bus", "datacenters", "testkit", "cluster", "scripts", "test"])

/** The ports of `store` whose names do not end with `Store`, and the modules that use nothing but ports. */
const OTHER_PORTS = new Set([
  "ClientRequests",
  "ConnectionQueue",
  "IdSource",
  "LeasedIds",
  "MakeFolder",
  "MediaSweep",
  "OwnRecords",
  "RateLimits",
  "SharedResults",
  "ShownTo",
  "StoreError",
  "PendingWork"
])

/**
 * In `store`, a store counts as a port. The modules with parts of its SQL do not, nor do those for Redis or S3. In `bus`,
 * implementations have folders of their own.
 */
const isImplementation = (specifier: string): boolean => {
  const [, packageName, ...path] = specifier.split("/")
  const name = path.at(-1)
  if (name === undefined) return false
  if (packageName === "store") return !name.endsWith("Store") && !OTHER_PORTS.has(name)
  return packageName === "bus" && path.length > 1
}

/** Programs and their helpers. All other packages take their settings as arguments. */
const READS_ENVIRONMENT = new Set(["cluster", "config", "scripts", "test"])

/** The web app has its types of the API from this file. Builds do not generate it, so only `import type` may name it. */
const API_TYPES = "@rookery/client/Api"

/** The package of a file, and the part of it. */
export interface Place {
  readonly packageName: string
  /** Tests of a package may import everything that `test` may. */
  readonly isTest: boolean
}

/**
 * Returns why `place` may not import `specifier`. Undefined if it may. {@link relativeProblem} checks relative paths.
 */
export const importProblem = (place: Place, specifier: string, isTypeOnly = false): string | undefined => {
  const target = /^@rookery\/([^/]+)/.exec(specifier)?.[1]
  if (target === undefined || target === place.packageName) return undefined
  const from = place.isTest ? "test" : place.packageName
  if (from === "web" && specifier === API_TYPES) return isTypeOnly ? undefined : "web may use only `import type` here"
  const allowed = PACKAGES[from]
  if (allowed === undefined) return `package ${from} has no rule`
  if (!allowed.includes(target)) return `${from} may not import ${target}`
  if (isImplementation(specifier) && !SEES_IMPLEMENTATIONS.has(from)) {
    return `${from} may import the ports of ${target}, not an implementation`
  }
  return undefined
}

/** Returns why a relative import between two places is not allowed. Imports from another package must use its name. */
export const relativeProblem = (from: Place, to: Place | undefined): string | undefined => {
  if (to === undefined) return "the path leads out of the packages"
  if (to.packageName !== from.packageName) return `import @rookery/${to.packageName} by name, not by path`
  return to.isTest && !from.isTest ? "a package's code may not import its tests" : undefined
}

/** It starts a program for an app's tests, and must pass on variables such as `PATH`. */
const TEST_SERVER = "packages/client/src/Testing.ts"

/** True if the file at `path` may read the environment. */
export const mayReadEnvironment = (place: Place, path: string): boolean =>
  place.isTest || READS_ENVIRONMENT.has(place.packageName) || path === TEST_SERVER
