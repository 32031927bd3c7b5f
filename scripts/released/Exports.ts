/** `Exports` for programs that were written against a release. */
import * as Live from "../src/imports/Exports.ts"

export * from "../src/imports/Exports.ts"

/** @public */
export interface Project {
  readonly paths: ReadonlySet<string>
  /** No longer read: an import adds no name to `exports`. */
  readonly imports: ReadonlyArray<{ readonly path: string; readonly specifier: string }>
}

/** @public */
export const withExports = (manifest: string, text: string, { paths }: Project, history: Live.History) =>
  Live.withExports(manifest, text, paths, history)
