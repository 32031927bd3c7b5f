/**
 * What the npm package knows from its build, and a checkout finds out from its files. The bundler replaces this module.
 */

export interface Packaged {
  /** Such as `0.5.0`. */
  readonly version: string
  /** The version with its commit and schema. */
  readonly description: string
  /** Folder of the finished web app. */
  readonly webApp: string
}

/** Undefined in a checkout. */
export const packaged: Packaged | undefined = undefined as Packaged | undefined
