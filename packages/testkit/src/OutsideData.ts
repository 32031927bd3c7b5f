/**
 * Data that others made and that is no part of the repository: the contract, and public graphs. It is in the folder
 * `shared` beside the checkout. Where a file is missing, its checks are skipped.
 */
import { existsSync, readFileSync } from "node:fs"

const FILES = {
  contract: "contract/mastodon-client-api.schema.json",
  /** Follows on Twitter in 2012 (SNAP, higgs-twitter; De Domenico et al. 2013). */
  higgs: "data/twitter-higgs-follows.edges.gz",
  /** Links that people shared on Twitter in 2010, with their times (from the repository slingling/MS-HGAT). */
  links: "data/twitter-links-2010-events.txt.gz",
  /** Friends at a college in 2005 (Network Repository, socfb-Reed98; Traud et al. 2012). */
  reed98: "data/socfb-reed98.edges.gz"
} as const

export type Name = keyof typeof FILES

const urlOf = (name: Name): URL => new URL(`../../../../shared/${FILES[name]}`, import.meta.url)

export const has = (name: Name): boolean => existsSync(urlOf(name))

export const read = (name: Name): Buffer => readFileSync(urlOf(name))

/** The paths of the files that are missing, from the root of the checkout. */
export const missing = (): Array<string> =>
  (Object.keys(FILES) as Array<Name>).filter((name) => !has(name)).map((name) => `../shared/${FILES[name]}`)
